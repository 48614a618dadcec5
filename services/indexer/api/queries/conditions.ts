import { MAX_IN_FLIGHT } from "../../../../protocol/crosschain/message";
import type {
  Condition,
  IndexedBatch,
  IndexedChain,
  IndexedLane,
  Roles,
  Supply,
} from "../../../../protocol/api/indexerApi";
import { DAY_SECONDS, MINUTE_SECONDS } from "../../../../protocol/durations";
import { MIN_SIGNERS, countActive, type Entities } from "../../entities";

/** Thresholds in seconds, after which each kind of activity is reported as late. */
const LATE = {
  indexer: 30,
  chain: 30 * MINUTE_SECONDS,
  message: 5 * MINUTE_SECONDS,
  queue: 15 * MINUTE_SECONDS,
  batch: 10 * MINUTE_SECONDS,
} as const;
/** Three quarters of the messages that a lane may have in flight. */
const NEARLY_FULL = 0.75 * MAX_IN_FLIGHT;
const LEVELS = ["halted", "late", "low", "notice"];

/**
 * The problems that the indexer can report. Each has a severity level, a text that explains the effect on users' funds,
 * and a template that says what is wrong. The web app translates both texts, so a template's values contain no words.
 */
export const CONDITIONS = {
  INDEXER_BEHIND: [
    "late",
    "This site shows the last indexed data. The chain and your balances may have changed since.",
    "The indexer cannot read {chain}",
  ],
  CHAIN_BEHIND: [
    "late",
    "The chain has stopped, or the indexer is catching up. Messages are only sent from finalized blocks.",
    "No recent finalized block was found on {chain}",
  ],
  EPOCH_OVER: [
    "halted",
    "No messages arrive there until it has a new signer set. Tokens in transit are not lost.",
    "The signer set on {chain} has expired",
  ],
  EPOCH_ENDING: [
    "low",
    "If no new set arrives in time, tokens in transit to that chain are delayed, but not lost.",
    "The signer set on {chain} expires at {time}",
  ],
  LANE_PAUSED: [
    "halted",
    "Tokens in transit are delayed until the lane is unpaused. You can still use your other funds.",
    "The lane between {from} and {to} is paused",
  ],
  LANE_LATE: [
    "late",
    "Tokens in transit are not lost. Open a message to see why it is pending, or to deliver it yourself.",
    "Messages from {from} to {to} are delayed",
  ],
  LANE_FILLING: [
    "low",
    "A full lane rejects new messages without taking any of your tokens.",
    "The lane from {from} to {to} is nearly full",
  ],
  SUPPLY_UNBALANCED: [
    "halted",
    "More of this token exists than was issued or locked. Do not accept it until the cause is known.",
    "The supply of {symbol} does not balance",
  ],
  TOKEN_PAUSED: [
    "notice",
    "The token cannot be moved on that chain. Transfers to that chain fail and can be reclaimed.",
    "The issuer has paused {symbol} on {chain}",
  ],
  LAYER2_FROZEN: [
    "halted",
    "No more batches are accepted. You can claim your last finalized balance on layer 1.",
    "Layer 2 is frozen",
  ],
  BATCH_INVALID: [
    "halted",
    "Anyone can challenge the batch until it is final. Do not deposit to layer 2 until it is dropped.",
    "Layer 2 batch {number} is invalid",
  ],
  MOVES_HALTED: [
    "halted",
    "Games and their clocks are paused, so nobody loses on time. Payments and withdrawals still work.",
    "Moves on layer 2 are halted",
  ],
  QUEUE_LATE: [
    "late",
    "Deposits are held in the vault. If no batch includes them, layer 2 can be frozen and they are refunded.",
    "Deposits and forced transactions are waiting for a batch",
  ],
  BATCHES_BEHIND: [
    "late",
    "The layer 2 balances on this site may be out of date.",
    "The indexer has not executed batch {number}",
  ],
  CERTIFICATE_LATE: [
    "late",
    "Validators have not approved this batch yet. Withdrawals are not affected.",
    "Batch {number} is not certified",
  ],
  SEQUENCER_BALANCE_LOW: [
    "low",
    "If it cannot post batches, withdrawals are delayed. You can force yours through layer 1.",
    "The sequencer {sequencer} is low on gas funds",
  ],
  SIGNERS_FEW: [
    "low",
    "That is too few to renew the signer set. When it expires, tokens in transit are delayed.",
    "Too few validators are active ({count})",
  ],
  REWARDS_ENDING: [
    "low",
    "Rewards stop after that unless they are funded again. You keep your stake and what you have earned.",
    "{contract} rewards are funded until {time}",
  ],
  CALL_SCHEDULED: [
    "notice",
    "The delay gives you time to withdraw if you disagree with the change.",
    "{call} on {chain} is scheduled for {time}",
  ],
} as const;

/** A snapshot of all the data from which conditions are derived. */
export interface Overview {
  /** Current Unix time in seconds, according to the local clock. */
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
  /** The first batch that the indexer has not verified. */
  readonly nextBatch?: IndexedBatch | undefined;
  readonly latestBatch?: IndexedBatch | undefined;
}

type Values = Readonly<Record<string, string>>;
type Finding = readonly [code: keyof typeof CONDITIONS, values: Values, since?: number | undefined];
type Found = Iterable<Finding>;

const dateOf = (time: number): string => `${new Date(1_000 * time).toISOString().slice(0, 16).replace("T", " ")} UTC`;

function conditionOf([code, values, since]: Finding): Condition {
  const [level, meaning, template] = CONDITIONS[code];
  const what = template.replace(/\{(\w+)\}/g, (_placeholder, name: string) => values[name] ?? "");
  return { level, code, what, template, values, since, meaning };
}

/** Lists the current problems (anything halted, late or running low), most severe first. */
export function conditionsOf(overview: Overview): Condition[] {
  return [ofChains, ofLanes, ofLayer2, ofStakes]
    .flatMap((find) => [...find(overview)])
    .map(conditionOf)
    .sort((a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level));
}

function* ofChains({ now, chains, roles, supplies }: Overview): Found {
  for (const { chainId, name: chain, read, epoch } of chains) {
    if (read === undefined || now - read.at > LATE.indexer) {
      yield ["INDEXER_BEHIND", { chain }, read?.at];
    } else if (now - read.time > LATE.chain) {
      yield ["CHAIN_BEHIND", { chain }, read.time];
    }
    if (read !== undefined && epoch !== undefined) {
      const { validUntil } = epoch;
      if (validUntil < read.time) yield ["EPOCH_OVER", { chain }, validUntil];
      else if (validUntil - DAY_SECONDS < read.time) {
        yield ["EPOCH_ENDING", { chain, time: dateOf(validUntil) }, validUntil - DAY_SECONDS];
      }
    }
    for (const { call, from } of roles.find((each) => each.chainId === chainId)?.scheduled ?? []) {
      yield ["CALL_SCHEDULED", { call, chain, time: dateOf(from) }];
    }
    for (const { symbol, contracts } of supplies) {
      const since = contracts.find((each) => each.chainId === chainId)?.pausedSince;
      if (since !== undefined) yield ["TOKEN_PAUSED", { symbol, chain }, since];
    }
  }
  for (const { symbol, verdict, unbalancedSince } of supplies) {
    if (verdict === "unbalanced") {
      yield ["SUPPLY_UNBALANCED", { symbol }, unbalancedSince];
    }
  }
}

function* ofLanes({ chains, lanes }: Overview): Found {
  const chainOf = (id: number) => chains.find(({ chainId }) => chainId === id);
  const nameOf = (id: number): string => chainOf(id)?.name ?? `#${id}`;
  for (const { source, target, pausedSince, waitingSince, sent, acknowledged } of lanes) {
    const ends = { from: nameOf(source), to: nameOf(target) };
    if (pausedSince !== undefined) {
      // A pause applies to both directions, so report it only once.
      const isNamed = source > target && lanes.some((other) => other.source === target && other.target === source);
      if (!isNamed) yield ["LANE_PAUSED", ends, pausedSince];
    } else if (waitingSince !== undefined && (chainOf(source)?.read?.time ?? 0) - waitingSince > LATE.message) {
      yield ["LANE_LATE", ends, waitingSince];
    }
    if (sent - acknowledged >= NEARLY_FULL) {
      yield ["LANE_FILLING", ends, waitingSince];
    }
  }
}

function* ofLayer2({ entities: { rollup, frozen, halt, shortSince }, nextBatch, latestBatch }: Overview): Found {
  if (rollup === undefined) return;
  const { time, queuedSince, lowBalanceSequencers } = rollup;
  const isLate = ({ posted }: IndexedBatch): boolean => time - posted.time > LATE.batch;
  if (nextBatch?.status === "invalid") {
    yield ["BATCH_INVALID", { number: `${nextBatch.number}` }, nextBatch.posted.time];
  } else if (nextBatch && nextBatch.status !== "dropped" && isLate(nextBatch)) {
    yield ["BATCHES_BEHIND", { number: `${nextBatch.number}` }, nextBatch.posted.time];
  }
  if (frozen !== undefined) return yield ["LAYER2_FROZEN", {}, frozen];
  if (halt !== undefined && halt.from <= time && time < halt.to) {
    yield ["MOVES_HALTED", {}, halt.from];
  }
  if (queuedSince !== undefined && time - queuedSince > LATE.queue) {
    yield ["QUEUE_LATE", {}, queuedSince];
  }
  if (latestBatch?.status === "posted" && latestBatch.number > 0 && isLate(latestBatch)) {
    yield ["CERTIFICATE_LATE", { number: `${latestBatch.number}` }, latestBatch.posted.time];
  }
  for (const sequencer of lowBalanceSequencers) {
    yield ["SEQUENCER_BALANCE_LOW", { sequencer }, shortSince?.[sequencer]];
  }
}

function* ofStakes({ entities: { validators, rewards = {}, shortSince } }: Overview): Found {
  if (validators === undefined) return;
  const active = countActive(validators.validators);
  if (active < MIN_SIGNERS) yield ["SIGNERS_FEW", { count: `${active}` }, shortSince?.signers];
  for (const [contract, end] of Object.entries(rewards)) {
    if (end === 0 || end - 14 * DAY_SECONDS > validators.time) continue;
    yield ["REWARDS_ENDING", { contract, time: dateOf(end) }, end - 14 * DAY_SECONDS];
  }
}
