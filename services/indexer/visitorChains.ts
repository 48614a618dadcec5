import { VisitorRpc, rpcBudgets, type Caller } from "../../runtime/chain/endpoints/visitorRpc";
import type { Clock } from "../../runtime/ports";
import type { ChainSource } from "./chainSource";
import type { IndexerChainConfig } from "./indexerConfig";

/** Time after which an epoch block is requested again if reading it failed. */
const RETRY_MS = 1_000;

/**
 * The access to a chain that route handlers get. It has no way to the follower's endpoints that depends on the number
 * of requests.
 */
export interface VisitorChain {
  readonly config: IndexerChainConfig;
  readonly gateway: string;
  /**
   * Sends a JSON-RPC request to the visitors' endpoint, and returns its unverified result.
   * @throws The errors of `VisitorRpc.request`.
   */
  ask(method: string, params: readonly unknown[], signal: AbortSignal): Promise<unknown>;
  /** Returns the verified hash of the current epoch's block. It is read once for all clients. */
  epochHash(number: number): Promise<string>;
}

/** Returns a function that gives each client a view of the chains, whose calls count against that client's limits. */
export function visitorChains(
  sources: readonly ChainSource[],
  clock: Pick<Clock, "monotonic">,
  closing: AbortSignal,
): (caller: Caller) => readonly VisitorChain[] {
  const budgetFor = rpcBudgets("indexer", clock);
  const chains = sources.map(({ config, gateway, reader }) => {
    let last: { readonly number: number; readonly hash: Promise<string>; until: number } | undefined;
    const epochHash = (number: number): Promise<string> => {
      if (last?.number === number && clock.monotonic() < last.until) return last.hash;
      const read = { number, hash: reader.block(BigInt(number), closing).then(({ hash }) => hash), until: Infinity };
      read.hash.catch(() => {
        read.until = clock.monotonic() + RETRY_MS;
      });
      last = read;
      return read.hash;
    };
    const { url, totalCallsPerSecond } = config.visitorRpc;
    return { config, gateway, epochHash, rpc: new VisitorRpc(url, budgetFor(totalCallsPerSecond)) };
  });
  return (caller) => chains.map(({ rpc, ...chain }) => ({ ...chain, ask: (...call) => rpc.request(caller, ...call) }));
}
