import { linkAbort } from "../../runtime/async/abort";
import { untilTick } from "../../runtime/async/loop";
import { failureCode } from "../../runtime/errors";
import type { ChainConfig, RelayerConfig } from "../config/config";
import type { LaneEnds } from "../../protocol/crosschain/hashChain";
import { ChainAccess } from "./chainAccess";
import { relayerChecks } from "./checks/relayerChecks";
import { watchChecks } from "./checks/watchChecks";
import { watchForks } from "./hardForks";
import { LaneLatency } from "./laneLatency";
import { laneLabel, type Metrics } from "../../runtime/metrics/metrics";
import type { ChainReader, Clock, FactReader } from "../../runtime/ports";
import { Readiness, type ReadinessCheck } from "../../runtime/metrics/readiness";
import type { Context, Role } from "../role/role";
import type { Store } from "../store/store";

/** Interval between polls of a chain's finalized block. */
const FINALITY_MS = 10_000;
/** Interval between polls of readiness, pending transactions and registered peers. */
const SLOW_MS = 30_000;
/** Interval between polls while something is not ready, and the shortest one between polls of the lanes. */
const PAUSE_MS = 2_000;
/** How long a chain's finality check may go without succeeding before the process reports that it is not ready. */
const TOLERANCE_MS = 30_000;

const chainCheck = (chainId: bigint): string => `chain ${chainId}`;

/** Checks that must have succeeded recently for the process to be ready. */
export function readinessChecks(config: RelayerConfig): readonly ReadinessCheck[] {
  return config.chains.map(({ chainId }) => ({ name: chainCheck(chainId), toleranceMs: TOLERANCE_MS }));
}

/**
 * Returns a problem description if the latest finalized block is too old, which means that the chain or its RPC
 * endpoints have stalled. Returns undefined if the block is recent enough.
 */
export function staleFinality(
  { finalWithinSeconds }: ChainConfig,
  { number, timestamp }: { readonly number: bigint; readonly timestamp: bigint },
  nowMs: number,
): string | undefined {
  const age = Math.floor(nowMs / 1_000) - Number(timestamp);
  const isOld = finalWithinSeconds !== undefined && age > finalWithinSeconds;
  return isOld ? `the final block ${number} is ${age} s old` : undefined;
}

type MonitoredChain = Pick<ChainReader, "finalized"> & Pick<FactReader, "untilStale">;

interface StoreCheckDeps extends Pick<MonitorDeps, "metrics" | "clock"> {
  readonly store: Pick<Store, "check">;
}

export interface MonitorDeps {
  readonly config: RelayerConfig;
  readonly readers: ReadonlyMap<bigint, MonitoredChain>;
  readonly access: ReadonlyMap<bigint, ChainAccess>;
  readonly sender: string | undefined;
  readonly metrics: Metrics;
  readonly readiness: Pick<Readiness, "succeeded" | "failed" | "report">;
  readonly store: Pick<Store, "transactions">;
  readonly clock: Clock;
  readonly onPeers: (peerUrls: readonly string[]) => void;
}

/**
 * Creates the process's monitor. `run` polls the configured chains and repeats the checks of `relayer status`, and
 * `readiness` reports whether the database, the chains and the roles are all healthy.
 */
export function startMonitor(
  context: Context,
  roles: readonly Role[],
): { readonly readiness: Readiness["report"]; readonly run: (signal: AbortSignal) => Promise<void> } {
  const { config, store, clock, txManagers, peers, readers } = context;
  // A process without roles does not poll any chain and reports only on its database.
  const isIdle = !Object.values(config.roles).some(Boolean);
  const seen = isIdle ? { ...config, chains: [], lanes: [], peers: { static: [], fromRegistry: false } } : config;
  const conditions = [...roles, context.signerMonitor].flatMap(({ name, check }) =>
    check === undefined ? [] : [[name, check] as const],
  );
  const readiness = new Readiness(readinessChecks(seen), clock, {
    store: () => checkStore(context),
    ...Object.fromEntries(conditions),
  });
  const deps = {
    ...context,
    config: seen,
    readiness,
    access: new Map(config.chains.map((chain) => [chain.chainId, new ChainAccess(chain, readers.get(chain.chainId))])),
    sender: [...txManagers.values()][0]?.address,
    onPeers: (peerUrls: readonly string[]) => peers.announce(peerUrls),
  };
  const checks = relayerChecks(config, {
    clock,
    balances: store.balances,
    sender: deps.sender,
    access: isIdle ? new Map() : deps.access,
    schedules: store.schedules,
    signers: context.signers.map(({ address }) => address),
  });
  const run = async (signal: AbortSignal): Promise<void> => {
    const watching = { clock, log: context.log, metrics: context.metrics.checks };
    await Promise.all([
      monitor(deps, signal),
      watchChecks(checks, watching, signal),
      watchForks(seen.chains, context, signal),
      context.signerMonitor.run(signal),
    ]);
  };
  return { readiness: () => readiness.report(), run };
}

/**
 * Polls chains, lanes, readiness and registered peers until `signal` aborts. A failed poll shows up in the metrics and
 * never stops its loop.
 */
export async function monitor(deps: MonitorDeps, signal: AbortSignal): Promise<void> {
  const { config, metrics, clock, sender } = deps;
  for (const { chainId, finalWithinSeconds } of config.chains) {
    if (finalWithinSeconds !== undefined) metrics.finalizedLimit.set({ chain: `${chainId}` }, finalWithinSeconds);
  }
  /** Repeats a poll, and does so sooner if it has returned false. */
  const every = async (intervalMs: number, poll: () => Promise<unknown>): Promise<void> => {
    while (!signal.aborted) {
      const result = await poll().catch(() => undefined);
      await untilTick(clock, result === false ? PAUSE_MS : intervalMs, signal);
    }
  };
  const sending = sender === undefined ? [] : config.chains.map((chain) => () => pollTransactions(deps, chain, sender));
  await Promise.all([
    ...config.chains.map((chain) => every(FINALITY_MS, () => pollFinality(deps, chain, signal))),
    ...sending.map((poll) => every(SLOW_MS, poll)),
    every(SLOW_MS, () => pollReadiness(deps)),
    every(SLOW_MS, () => pollPeers(deps, signal)),
    watchLanes(deps, signal),
  ]);
}

/** Returns true if the chain has a recent finalized block. */
async function pollFinality(deps: MonitorDeps, chain: ChainConfig, signal: AbortSignal): Promise<boolean> {
  const { readers, metrics, readiness, clock } = deps;
  const name = chainCheck(chain.chainId);
  try {
    const block = await (readers.get(chain.chainId) as MonitoredChain).finalized(signal);
    metrics.finalizedHeight.set({ chain: `${chain.chainId}` }, Number(block.number));
    metrics.finalizedTime.set({ chain: `${chain.chainId}` }, Number(block.timestamp));
    const stale = staleFinality(chain, block, clock.now());
    if (stale === undefined) readiness.succeeded(name);
    else readiness.failed(name, stale);
    return stale === undefined;
  } catch (error) {
    readiness.failed(name, failureCode(error));
    return false;
  }
}

/** Updates the lanes' metrics whenever a gateway may have changed. */
async function watchLanes(deps: MonitorDeps, signal: AbortSignal): Promise<void> {
  const { config, readers, clock } = deps;
  const lanes = config.lanes.map((lane) => ({ lane, latency: new LaneLatency() }));
  while (lanes.length > 0 && !signal.aborted) {
    const wait = { facts: ["lanes"], since: clock.monotonic() } as const;
    await Promise.allSettled(lanes.map(({ lane, latency }) => pollLane(deps, lane, latency, signal)));
    await clock.sleep(PAUSE_MS, signal).catch(() => undefined);
    const { controller, unlink } = linkAbort(signal);
    const changes = [...readers.values()].map((reader) => reader.untilStale(wait, controller.signal));
    await Promise.race(changes).catch(() => undefined);
    unlink();
    // Any reason avoids the cost of creating an error.
    controller.abort(wait);
  }
}

async function pollLane(
  { access, metrics, clock }: MonitorDeps,
  ends: LaneEnds,
  latency: LaneLatency,
  signal: AbortSignal,
): Promise<void> {
  const lane = laneLabel(ends);
  const source = await access.get(ends.sourceChainId)?.lane(ends.targetChainId, signal);
  const target = await access.get(ends.targetChainId)?.lane(ends.sourceChainId, signal);
  if (source === undefined || target === undefined) return;
  metrics.backlog.set({ lane }, Math.max(0, Number(source.outSeq - target.inSeq)));
  metrics.laneSequence.set({ lane, state: "sent" }, Number(source.outSeq));
  metrics.laneSequence.set({ lane, state: "executed" }, Number(target.inSeq));
  metrics.laneSequence.set({ lane, state: "acknowledged" }, Number(source.ackSeq));
  for (const ms of latency.measure(source.outSeq, target.inSeq, clock.monotonic())) {
    metrics.laneLatency.observe({ lane }, ms / 1_000);
  }
}

/** Rejects if the store is not writable, and exports the result and the duration of the check. */
export async function checkStore({ store, metrics, clock }: StoreCheckDeps): Promise<void> {
  const began = clock.monotonic();
  try {
    await store.check();
    metrics.storeUp.set(1);
  } catch (error) {
    metrics.storeUp.set(0);
    throw error;
  } finally {
    metrics.storeSeconds.set((clock.monotonic() - began) / 1_000);
  }
}

/** Returns true if the process is ready. The report includes a check of the store. */
async function pollReadiness({ metrics, readiness }: MonitorDeps): Promise<boolean> {
  const { ready } = await readiness.report();
  metrics.ready.set(ready ? 1 : 0);
  return ready;
}

async function pollPeers({ config, access, onPeers }: MonitorDeps, signal: AbortSignal): Promise<void> {
  if (!config.peers.fromRegistry) return;
  const found = await Promise.all([...access.values()].map((chain) => chain.announcedUrls(signal)));
  onPeers(found.flat());
}

async function pollTransactions(
  { store, metrics }: MonitorDeps,
  { chainId }: ChainConfig,
  sender: string,
): Promise<void> {
  const { count, since } = await store.transactions.waiting({ chainId, sender });
  metrics.openTransactions.set({ chain: `${chainId}` }, count);
  metrics.oldestTransaction.set({ chain: `${chainId}` }, Math.floor((since ?? 0) / 1_000));
}
