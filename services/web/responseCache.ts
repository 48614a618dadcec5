import { LRUCache } from "lru-cache";
import type { Clock } from "../../runtime/ports";

/** Time for which an answer is reused: one block of BSC. */
const CACHE_TTL_MS = 450;
/** Most characters of all calls and answers. */
const CACHE_CHARACTERS = 8_000_000;
/** Methods whose answers visitors share. Nonces, estimates and transactions are always asked for. */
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

/** A JSON-RPC answer without its id. */
export interface Outcome {
  readonly result?: unknown;
  readonly error?: unknown;
}

const keyOf = ({ method, params }: Call): string => `${method} ${JSON.stringify(params)}`;

/** The latest results of one chain, for all visitors. None is older than a receipt that a visitor has seen. */
export class ResponseCache {
  private readonly cache = new LRUCache<string, { readonly outcome: Outcome; readonly until: number }>({
    maxSize: CACHE_CHARACTERS,
    sizeCalculation: ({ outcome }, key) => key.length + JSON.stringify(outcome).length,
  });
  /** Highest block of a receipt so far. */
  private mined = 0;

  constructor(private readonly clock: Pick<Clock, "monotonic">) {}

  get(call: Call): Outcome | undefined {
    const known = this.cache.get(keyOf(call));
    return known !== undefined && this.clock.monotonic() < known.until ? known.outcome : undefined;
  }

  /** Waits for the answers to `calls`, and keeps those that visitors share. */
  async keep(calls: readonly Call[], responding: Promise<readonly Outcome[]>): Promise<readonly Outcome[]> {
    const { mined } = this;
    const outcomes = await responding;
    const responded = calls.map((call, at) => ({ call, outcome: outcomes[at] as Outcome }));
    for (const { call, outcome } of responded) {
      if (call.method !== "eth_getTransactionReceipt") continue;
      const block = Number((outcome.result as { readonly blockNumber?: unknown } | null | undefined)?.blockNumber);
      if (block > this.mined) this.mined = block;
    }
    // A page that has a receipt reads what its transaction changed; these answers may be from before it, too.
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
