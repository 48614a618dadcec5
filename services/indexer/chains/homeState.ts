import { DELEGATION } from "../../../protocol/abi/delegation";
import { LIVENESS } from "../../../protocol/abi/liveness";
import { NODE_STAKING } from "../../../protocol/abi/nodeStaking";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import type { IndexedEvent, IndexedValidator, Spread } from "../../../protocol/api/indexerApi";
import type { VerifiedBlock } from "../../../runtime/ports";
import { OPERATOR_STATUS, operatorView } from "../../../relayer/cassini/operatorStatus";
import { quantity } from "../../../runtime/chain/endpoints/quantity";
import type { ChainSource } from "../chainSource";
import { Changes } from "../changes";
import { MIN_SIGNERS, ONLY, countActive, type RollupState } from "../entities";
import type { IndexerStore } from "../indexerStore";

/**
 * Amount of gas that a sequencer's balance should cover, enough for about 50 full batches. `site init` funds at least
 * twice as much.
 */
const SEQUENCER_RESERVE_GAS = 250_000_000n;
/**
 * Chain time after which validators and rewards are read again even if there was no event. The interval is long because
 * each validator takes five calls.
 */
const STAKES_SECONDS = 300n;
/** Contracts whose events are frequent and change nothing about a validator except its uptime. */
const ROUTINE: ReadonlySet<string> = new Set(["Liveness", "Gateway", "Rollup"]);
const MAX_EVENTS = 100;
const NEW_EVENTS = `select key, body from indexer_events where chain = ? and key > ? order by key desc limit ${MAX_EVENTS}`;

/** The subset of the home chain's `ChainSource` that this module uses. */
export interface HomeChain extends Pick<ChainSource, "ask" | "views"> {
  readonly config: {
    readonly chainId: number;
    readonly contracts: Readonly<Record<string, { readonly address: string } | undefined>>;
  };
  readonly reader: Pick<ChainSource["reader"], "finalized">;
}

interface ReadContext {
  readonly chain: HomeChain;
  readonly store: IndexerStore;
  readonly block: VerifiedBlock;
  readonly signal: AbortSignal;
}

/**
 * Reads and stores state that the home chain's contracts compute and that events do not contain. It covers validators,
 * how long rewards are funded, and the rollup's L1 queue.
 */
export class HomeState {
  /**
   * Progress of the last read of validators and rewards. `event` is the key of the newest event already taken into
   * account, and `time` is the timestamp of the block that was read.
   */
  private stakes: { readonly event: string; readonly time: bigint; readonly active: number } | undefined;

  constructor(
    private readonly chain: HomeChain,
    private readonly store: IndexerStore,
  ) {}

  async read(signal: AbortSignal): Promise<void> {
    const { chain, store } = this;
    const { chainId } = chain.config;
    // Operators and sequencers are known from events.
    const events = await store.query<Record<"key" | "body", string>>(NEW_EVENTS, [chainId, this.stakes?.event ?? ""]);
    const sources = events.map(({ body }) => (JSON.parse(body) as IndexedEvent).contract);
    const cursor = await store.entity("cursor", chainId);
    if (cursor === undefined) return;
    const block = await chain.reader.finalized(signal);
    // Another process that shares this database has already indexed later blocks.
    if (block.number < cursor.block) return;
    const context = { chain, store, block, signal };
    const changes = new Changes();
    let { stakes } = this;
    const event = events[0]?.key ?? stakes?.event ?? "";
    const isRoutine = events.length < MAX_EVENTS && sources.every((source) => ROUTINE.has(source));
    if (stakes === undefined || !isRoutine || block.timestamp >= stakes.time + STAKES_SECONDS) {
      stakes = { event, time: block.timestamp, active: await readStakes(context, changes) };
    } else if (sources.includes("Liveness")) await readUptime(context, changes);
    const rollup = await rollupOf(context);
    changes.set("rollup", ONLY, rollup);
    const short = [...(rollup?.lowBalanceSequencers ?? []), ...(stakes.active < MIN_SIGNERS ? ["signers"] : [])];
    changes.update("shortSince", ONLY, (known = {}) =>
      Object.fromEntries(short.map((name) => [name, known[name] ?? Number(block.timestamp)])),
    );
    await store.write((inner) => changes.write(inner));
    this.stakes = { ...stakes, event };
  }
}

/** Reads validators and rewards into `changes`, and returns the number of active validators. */
async function readStakes(context: ReadContext, changes: Changes): Promise<number> {
  const { chain, store, block, signal } = context;
  const validators = await validatorsOf(context);
  changes.set("validators", ONLY, {
    time: Number(block.timestamp),
    validators,
    spreads: await spreadsOf(store, validators),
  });
  const rewards: Record<string, number> = {};
  for (const name of ["NodeStaking", "COSStaking", "Delegation"]) {
    const contract = chain.config.contracts[name];
    if (contract !== undefined) {
      rewards[name] = Number(await chain.views(DELEGATION, contract.address, block, signal)("emissionEnd"));
    }
  }
  changes.set("rewards", ONLY, rewards);
  return countActive(validators);
}

/** Refreshes the uptime of the stored validators. */
async function readUptime(context: ReadContext, changes: Changes): Promise<void> {
  const known = await context.store.entity("validators", ONLY);
  if (known === undefined) return;
  const renewed = known.validators.map(async (each) => ({ ...each, ...(await uptimeOf(context, each.operator)) }));
  changes.set("validators", ONLY, { ...known, validators: await Promise.all(renewed) });
}

async function uptimeOf({ chain, block, signal }: ReadContext, operator: string) {
  const liveness = chain.views(LIVENESS, chain.config.contracts.Liveness?.address as string, block, signal);
  const { checked, missed } = await liveness("uptimeOf", operator);
  return { checked: Number(checked), missed: Number(missed) };
}

async function validatorsOf(context: ReadContext): Promise<IndexedValidator[]> {
  const { chain, store, block, signal } = context;
  const { ValidatorRegistry, Delegation, Liveness, NodeStaking } = chain.config.contracts;
  if (!ValidatorRegistry || !Delegation || !Liveness || !NodeStaking) return [];
  const registry = chain.views(VALIDATOR_REGISTRY, ValidatorRegistry.address, block, signal);
  const delegation = chain.views(DELEGATION, Delegation.address, block, signal);
  const nodes = chain.views(NODE_STAKING, NodeStaking.address, block, signal);
  const found: IndexedValidator[] = [];
  for (const operator of (await store.entitiesUnder("operator")).keys()) {
    const [{ status, signer, publicUrl }, { bond, commissionBps }, uptime, deposit] = await Promise.all([
      registry("operatorOf", operator).then(operatorView),
      delegation("poolOf", operator),
      uptimeOf(context, operator),
      nodes("depositOf", operator).then(({ position }) => (position === 0n ? 0n : nodes("principalOf", position))),
    ]);
    found.push({
      operator,
      signer: signer.toLowerCase(),
      publicUrl,
      deposit: `${deposit}`,
      bond: `${bond}`,
      commissionBps: Number(commissionBps),
      ...uptime,
      status: Object.entries(OPERATOR_STATUS).find(([, value]) => value === status)?.[0] ?? "none",
    });
  }
  return found.sort((a, b) => Number(BigInt(b.bond) - BigInt(a.bond)));
}

async function rollupOf({ chain, store, block, signal }: ReadContext): Promise<RollupState | undefined> {
  const { Rollup } = chain.config.contracts;
  if (Rollup === undefined) return undefined;
  const rollup = chain.views(ROLLUP, Rollup.address, block, signal);
  const [head, window] = await Promise.all([rollup("head"), rollup("CHALLENGE_SECONDS")]);
  const oldest = head.queue < head.queueLength ? await rollup("l1QueueEntryOf", head.queue) : undefined;
  const reserve = SEQUENCER_RESERVE_GAS * quantity(await chain.ask("eth_gasPrice", [], signal), "gas price");
  const lowBalanceSequencers: string[] = [];
  for (const sequencer of (await store.entitiesUnder("sequencer")).keys()) {
    const balance = quantity(await chain.ask("eth_getBalance", [sequencer, "latest"], signal), "balance");
    if (balance < reserve) lowBalanceSequencers.push(sequencer);
  }
  return {
    time: Number(block.timestamp),
    challengeSeconds: Number(window),
    latest: Number(head.number),
    queuedSince: oldest && Number(oldest.queuedAt),
    lowBalanceSequencers,
  };
}

async function spreadsOf(store: IndexerStore, validators: readonly IndexedValidator[]): Promise<Spread[]> {
  const active = validators.filter(({ status }) => status === "active");
  const hosts = active.map(({ publicUrl }) => (URL.canParse(publicUrl) ? new URL(publicUrl).hostname : ""));
  const nodes = async (kind: string): Promise<bigint[]> =>
    [...(await store.entitiesUnder("nodes", `${kind}:`)).values()].map(BigInt);
  return [
    spreadOf(
      "Signers, by operator",
      active.map(() => 1n),
    ),
    spreadOf(
      "Signers, by host",
      [...new Set(hosts)].map((host) => BigInt(hosts.filter((each) => each === host).length)),
    ),
    spreadOf(
      "Delegated COS, by signer",
      active.map(({ bond }) => BigInt(bond)),
    ),
    spreadOf("Core nodes, by owner", await nodes("core")),
    spreadOf("Cellular nodes, by owner", await nodes("cellular")),
  ];
}

/**
 * Measures how concentrated a set of weights is. It reports the largest party's share, and how few parties together
 * hold more than a third and at least two thirds.
 */
function spreadOf(subject: string, weights: readonly bigint[]): Spread {
  const sorted = weights.filter((weight) => weight > 0n).sort((a, b) => Number(b - a));
  let total = 0n;
  const sums = sorted.map((weight) => {
    total += weight;
    return total;
  });
  return {
    subject,
    parties: sorted.length,
    largestBps: sorted[0] === undefined ? 0 : Number((10_000n * sorted[0]) / total),
    third: sums.findIndex((sum) => 3n * sum > total) + 1,
    twoThirds: sums.findIndex((sum) => 3n * sum >= 2n * total) + 1,
  };
}
