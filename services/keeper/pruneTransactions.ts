import { keepPruning } from "../../relayer/store/retention/keepPruning";
import type { KeeperDeps } from "./job";

/** The keeper polls no chain otherwise, so it reads the chain's time only every few minutes. */
const POLL_MS = 60_000;

/**
 * Prunes the keeper's final transactions until `signal` aborts. The finalized block comes from a single RPC endpoint.
 * A false one can only end the retention early, and the keeper simulates every call before it sends it.
 */
export function pruneTransactions(
  chainId: bigint,
  { request, store, clock, log }: Pick<KeeperDeps, "request" | "store" | "clock" | "log">,
  signal: AbortSignal,
): Promise<void> {
  return keepPruning(
    {
      finalized: async (until) => {
        const block = await request("eth_getBlockByNumber", ["finalized", false], until);
        const { number, timestamp } = block as { readonly number: string; readonly timestamp: string };
        return { number: BigInt(number), timestamp: BigInt(timestamp) };
      },
      plan: async (block) => [() => store.retention.pruneTransactions(chainId, block)],
      pollMs: POLL_MS,
      clock,
      onError: (error) => log.warn({ error }, "failed to prune transactions"),
    },
    signal,
  );
}
