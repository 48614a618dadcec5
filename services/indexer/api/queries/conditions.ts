import type {
  Condition,
  IndexedBatch,
  IndexedChain,
  IndexedLane,
  Roles,
  Supply,
} from "../../../../protocol/api/indexerApi";
import { MIN_SIGNERS, countActive, type Entities } from "../../entities";

const MINUTE = 60;
const DAY = 86_400;
/** Seconds after which something is late. */
const LATE = { indexer: 30, chain: 30 * MINUTE, message: 5 * MINUTE, queue: 15 * MINUTE, batch: 10 * MINUTE } as const;
/** Three quarters of the messages that a lane may have in flight. */
const NEARLY_FULL = 1_536;
const LEVELS = ["halted", "late", "low", "notice"];

/** Level of each condition, and its consequence for people's money. */
export const CONDITIONS = {
  INDEXER_BEHIND: ["late", "These pages show the last that was read. The chain and your money may be further on."],
  CHAIN_BEHIND: ["late", "The chain has stopped, or this index is catching up. Messages leave only from final blocks."],
  EPOCH_OVER: [
    "halted",
    "Nothing arrives there until the multisig restores a signer set. Tokens on their way are kept.",
  ],
  EPOCH_ENDING: ["low", "If no new set comes in time, tokens on their way there wait. None are lost."],
  LANE_PAUSED: [
    "halted",
    "Tokens on their way wait until it is resumed. Everything else that you hold is yours to use.",
  ],
  LANE_LATE: ["late", "Tokens on their way are kept. A message’s page says why it waits, and lets you deliver it."],
  LANE_FILLING: ["low", "A full lane refuses new messages before it takes anything from you."],
  SUPPLY_UNBALANCED: [
    "halted",
    "More of it exists than was issued or locked. Do not accept it until this is explained.",
  ],
  TOKEN_PAUSED: ["notice", "It cannot be moved there. What is sent there fails, and can be reclaimed."],
  LAYER2_FROZEN: ["halted", "It takes no more batches. You can claim on layer 1 what you had in its last final state."],
  BATCH_INVALID: [
    "halted",
    "Anybody can prove it false until it is final. Pay nothing into layer 2 until it is dropped.",
  ],
  MOVES_HALTED: [
    "halted",
    "Games and their clocks stand still, so nobody loses by time. Payments and withdrawals go on.",
  ],
  QUEUE_LATE: [
    "late",
    "Deposits wait in the vault. If no batch takes them, layer 2 can be frozen and they are refunded.",
  ],
  BATCHES_BEHIND: ["late", "Balances of layer 2 on these pages are older than the chain’s."],
  CERTIFICATE_LATE: ["late", "Validators have not vouched for it. Withdrawals do not depend on that."],
  SEQUENCER_BALANCE_LOW: ["low", "If it cannot post, withdrawals start later. You can force yours on layer 1."],
  SIGNERS_FEW: ["low", "The signer set cannot be renewed with so few. When it ends, tokens on their way wait."],
  REWARDS_ENDING: [
    "low",
    "No more rewards accrue after that unless they are funded again. What you pledged and earned stays yours.",
  ],
  CALL_SCHEDULED: ["notice", "The delay is your time to leave if you disagree."],
} as const;

/** All that conditions are judged by. */
export interface Overview {
  /** Unix seconds by this machine's clock. */
  readonly now: number;
  readonly chains: readonly IndexedChain[];
  readonly lanes: readonly IndexedLane[];
  readonly supplies: readonly Supply[];
  readonly roles: readonly Roles[];
  readonly entities: {
    readonly [Kind in "rollup" | "frozen" | "halt" | "validators" | "rewards" | "shortSince"]?:
      | Entities[Kind]
      | undefined;
  };
  /** The first batch that this index has not found true. */
  readonly nextBatch?: IndexedBatch | undefined;
  readonly latestBatch?: IndexedBatch | undefined;
}

type Found = Iterable<readonly [code: keyof typeof CONDITIONS, what: string, since?: number | undefined]>;

const dateOf = (time: number): string => `${new Date(1_000 * time).toISOString().slice(0, 16).replace("T", " ")} UTC`;

/** Lists what is halted, late or low, the worst first. */
export function conditionsOf(overview: Overview): Condition[] {
  return [ofChains, ofLanes, ofLayer2, ofStakes]
    .flatMap((find) => [...find(overview)])
    .map(([code, what, since]) => ({ level: CONDITIONS[code][0], code, what, since, meaning: CONDITIONS[code][1] }))
    .sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level));
}

function* ofChains({ now, chains, roles, supplies }: Overview): Found {
  for (const { chainId, name, read, epoch } of chains) {
    if (read === undefined || now - read.at > LATE.indexer)
      yield ["INDEXER_BEHIND", `This index cannot read ${name}`, read?.at];
    else if (now - read.time > LATE.chain)
      yield ["CHAIN_BEHIND", `No newer final block of ${name} is known`, read.time];
    if (read !== undefined && epoch !== undefined) {
      const { validUntil } = epoch;
      if (validUntil < read.time) yield ["EPOCH_OVER", `The signer set of ${name} has ended`, validUntil];
      else if (validUntil - DAY < read.time)
        yield ["EPOCH_ENDING", `The signer set of ${name} ends ${dateOf(validUntil)}`, validUntil - DAY];
    }
    for (const { call, from } of roles.find((each) => each.chainId === chainId)?.scheduled ?? []) {
      yield ["CALL_SCHEDULED", `${call} on ${name} is scheduled for ${dateOf(from)}`];
    }
    for (const { symbol, contracts } of supplies) {
      const since = contracts.find((each) => each.chainId === chainId)?.pausedSince;
      if (since !== undefined) yield ["TOKEN_PAUSED", `Its issuer has paused ${symbol} on ${name}`, since];
    }
  }
  for (const { symbol, verdict, unbalancedSince } of supplies)
    if (verdict === "unbalanced")
      yield ["SUPPLY_UNBALANCED", `The supply of ${symbol} does not balance`, unbalancedSince];
}

function* ofLanes({ chains, lanes }: Overview): Found {
  const chainOf = (id: number) => chains.find(({ chainId }) => chainId === id);
  for (const { source, target, pausedSince, waitingSince, sent, acknowledged } of lanes) {
    const [from, to] = [source, target].map((id) => chainOf(id)?.name ?? `chain ${id}`);
    if (pausedSince !== undefined) {
      // A pause holds both directions, and is named once.
      const isNamed = source > target && lanes.some((other) => other.source === target && other.target === source);
      if (!isNamed) yield ["LANE_PAUSED", `The lane between ${from} and ${to} is paused`, pausedSince];
    } else if (waitingSince !== undefined && (chainOf(source)?.read?.time ?? 0) - waitingSince > LATE.message) {
      yield ["LANE_LATE", `Messages from ${from} to ${to} wait`, waitingSince];
    }
    if (sent - acknowledged >= NEARLY_FULL)
      yield ["LANE_FILLING", `The lane from ${from} to ${to} is nearly full`, waitingSince];
  }
}

function* ofLayer2({ entities: { rollup, frozen, halt, shortSince }, nextBatch, latestBatch }: Overview): Found {
  if (rollup === undefined) return;
  const { time, queuedSince, lowBalanceSequencers } = rollup;
  const isLate = ({ posted }: IndexedBatch): boolean => time - posted.time > LATE.batch;
  if (nextBatch?.status === "invalid")
    yield ["BATCH_INVALID", `Batch ${nextBatch.number} of layer 2 claims a false state`, nextBatch.posted.time];
  else if (nextBatch && nextBatch.status !== "dropped" && isLate(nextBatch)) {
    yield ["BATCHES_BEHIND", `This index has not executed batch ${nextBatch.number}`, nextBatch.posted.time];
  }
  if (frozen !== undefined) return yield ["LAYER2_FROZEN", "Layer 2 is frozen", frozen];
  if (halt !== undefined && halt.from <= time && time < halt.to)
    yield ["MOVES_HALTED", "Moves on layer 2 are halted", halt.from];
  if (queuedSince !== undefined && time - queuedSince > LATE.queue)
    yield ["QUEUE_LATE", "Deposits and forced transactions wait for a batch", queuedSince];
  if (latestBatch?.status === "posted" && latestBatch.number > 0 && isLate(latestBatch)) {
    yield ["CERTIFICATE_LATE", `Batch ${latestBatch.number} is not certified`, latestBatch.posted.time];
  }
  for (const sequencer of lowBalanceSequencers)
    yield ["SEQUENCER_BALANCE_LOW", `The sequencer ${sequencer} has few coins for gas`, shortSince?.[sequencer]];
}

function* ofStakes({ entities: { validators, rewards = {}, shortSince } }: Overview): Found {
  if (validators === undefined) return;
  const active = countActive(validators.validators);
  if (active < MIN_SIGNERS) yield ["SIGNERS_FEW", `Only ${active} validators are active`, shortSince?.signers];
  for (const [contract, end] of Object.entries(rewards)) {
    if (end === 0 || end - 14 * DAY > validators.time) continue;
    yield ["REWARDS_ENDING", `Rewards of ${contract} are funded until ${dateOf(end)}`, end - 14 * DAY];
  }
}
