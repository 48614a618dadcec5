import { LRUCache } from "lru-cache";
import type { Clock } from "../../runtime/ports";

/** Time for which a response is cached, which is one BSC block. */
const CACHE_TTL_MS = 450;
/** Maximum total size of the cached calls and responses, in characters. */
const CACHE_CHARACTERS = 8_000_000;
/**
 * Methods whose responses are cached and shared between visitors. Nonces, gas estimates and transactions are always
 * fetched from the RPC endpoint.
 */
const SHARED: ReadonlySet<string> = new Set([
  "eth_chainId",
  "eth_gasPrice",
  "eth_getBalance",
  "eth_getCode",
  "eth_call",
  "eth_getBlockByNumber",
]);

interface Call {
  readonly method: string;
  readonly params: readonly unknown[];
}

/** A JSON-RPC response without its ID. */
export interface Outcome {
  readonly result?: unknown;
  readonly error?: unknown;
}

const keyOf = ({ method, params }: Call): string => `${method} ${JSON.stringify(params)}`;

/**
 * A short-lived cache of one chain's RPC results, shared by all visitors. It is cleared whenever a receipt from a newer
 * block is returned, so no cached result is older than a receipt that a visitor has seen.
 */
export class ResponseCache {
  private readonly cache = new LRUCache<string, { readonly outcome: Outcome; readonly until: number }>({
    maxSize: CACHE_CHARACTERS,
    sizeCalculation: ({ outcome }, key) => key.length + JSON.stringify(outcome).length,
  });
  /** Highest block number in any receipt seen so far. */
  private mined = 0;

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  get(call: Call): Outcome | undefined {
    const known = this.cache.get(keyOf(call));
    return known !== undefined && this.clock.monotonic() < known.until ? known.outcome : undefined;
  }

  /** Waits for the responses to `calls`, caches those that can be shared, and returns them all. */
  async keep(calls: readonly Call[], responding: Promise<readonly Outcome[]>): Promise<readonly Outcome[]> {
    const { mined } = this;
    const outcomes = await responding;
    const responded = calls.map((call, at) => ({ call, outcome: outcomes[at] as Outcome }));
    for (const { call, outcome } of responded) {
      if (call.method !== "eth_getTransactionReceipt") continue;
      const block = Number((outcome.result as { readonly blockNumber?: unknown } | null | undefined)?.blockNumber);
      if (block > this.mined) this.mined = block;
    }
    // A client with a receipt will read what its transaction changed. Even these responses may predate it.
    if (this.mined !== mined) {
      this.cache.clear();
      return outcomes;
    }
    const until = this.clock.monotonic() + CACHE_TTL_MS;
    for (const { call, outcome } of responded) {
      if (SHARED.has(call.method) && outcome.result != null) this.cache.set(keyOf(call), { outcome, until });
    }
    return outcomes;
  }
}
