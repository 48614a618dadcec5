import { repeat } from "../../runtime/async/loop";
import { whileSending } from "../../runtime/txManager/whileSending";
import type { ChainReader, Clock, FactReader, StateReader, TxManager } from "../../runtime/ports";
import type { Store } from "../store/store";
import type { EmitWatchtower } from "./watchtowerEvents";
import { ChannelGuard } from "./guard";
import type { WatchedChain } from "./submissions";

/** Longest backoff after a failure. */
const MAX_BACKOFF_MS = 5_000;
/** The number of polls between two looks for channels that have become due, while none is challenged. */
const IDLE_POLLS = 5;

/** A chain on which this process responds to channel challenges. */
export interface GuardedChain extends WatchedChain {
  readonly reader: ChainReader & Pick<FactReader, "untilFinal"> & StateReader;
  readonly txManager: TxManager;
  /** Poll interval of the chain. */
  readonly pollMs: number;
}

/**
 * Watches the channels on all chains until `signal` aborts. Resolves once all pending challenge responses have
 * finished.
 */
export async function runWatchtower(
  deps: {
    readonly chains: readonly GuardedChain[];
    readonly store: Store;
    readonly clock: Clock;
    readonly emit: EmitWatchtower;
  },
  signal: AbortSignal,
): Promise<void> {
  const { store, clock, emit } = deps;
  const watch = async (chain: GuardedChain): Promise<void> => {
    const { chainId, txManager, pollMs } = chain;
    const guard = new ChannelGuard(chain, { txManager, store, clock, emit });
    const step = async (until: AbortSignal): Promise<void> => {
      const after = await whileSending(txManager, "watchtower", (term) => guard.step(term), until);
      const pause = clock.sleep(pollMs, until);
      const wait = { facts: ["channels"], timeoutMs: IDLE_POLLS * pollMs } as const;
      await Promise.all([pause, after === undefined || chain.reader.untilFinal({ ...wait, after }, until)]);
    };
    const onError = (error: unknown, retryInMs: number): void => emit({ kind: "failed", chainId, error, retryInMs });
    await repeat(step, { clock, maxBackoffMs: MAX_BACKOFF_MS, onError }, signal);
    await guard.settled();
  };
  await Promise.all(deps.chains.map(watch));
}
