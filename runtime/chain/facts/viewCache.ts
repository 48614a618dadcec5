import { LRUCache } from "lru-cache";
import type { Clock, Fact } from "../../ports";
import { contractsOf, isHeldBy, type WatchedFact } from "./watchedFact";

/** Maximum number of cached responses. A full signer set and two periods of liveness checks need about 200. */
const MAX_ENTRIES = 1_024;
/** A confirmed response is kept this many times as long as one that rests on a single endpoint. */
const CONFIRMED_FACTOR = 25;

export interface ViewResponse {
  readonly result: string;
  /** The RPC provider that has responded. Undefined if the chain has only one, which is then trusted. */
  readonly provider: string | undefined;
}

/** Makes a call, starting with the endpoint at index `turn`. Another one responds if that one fails or is slow. */
export type AskView = (turn: number) => Promise<ViewResponse>;

interface Entry {
  readonly address: string;
  /** The fact that the view reports. Undefined if the view may also depend on the time or on other contracts. */
  readonly fact: Fact | undefined;
  readonly turn: number;
  readonly response: Promise<ViewResponse>;
  /** The monotonic time at which the response expires. */
  until: number;
  /** True if the contract may have changed since the response was requested. */
  isStale: boolean;
}

/**
 * Caches the responses of single endpoints to view calls until the fact that they report changes.
 *
 * An endpoint may lag or lie, so a response expires soon, and the next endpoint is then asked. If two providers agree
 * on a fact, their response is kept for much longer.
 */
export class ViewCache {
  private readonly entries = new LRUCache<string, Entry>({ max: MAX_ENTRIES });

  /** @param lifetimeMs How long a response that rests on a single endpoint is kept. */
  constructor(
    private readonly facts: () => readonly WatchedFact[],
    private readonly lifetimeMs: number,
    private readonly clock: Pick<Clock, "monotonic">,
  ) {}

  async get(to: string, data: string, ask: AskView): Promise<string> {
    const address = to.toLowerCase();
    const key = `${address} ${data}`;
    const now = this.clock.monotonic();
    const before = this.entries.get(key);
    if (before !== undefined && !before.isStale && now < before.until) return (await before.response).result;

    const selector = data.slice(0, 10);
    const fact = this.facts().find((each) => isHeldBy(each, address) && each.views?.includes(selector));
    const turn = before === undefined ? 0 : before.turn + 1;
    const until = now + this.lifetimeMs;
    const entry = { address, fact: fact?.name, turn, response: ask(turn), until, isStale: false };
    this.entries.set(key, entry);
    entry.response.catch(() => {
      entry.isStale = true;
    });
    // After a change, more changes are likely, so a second opinion is not worth a request yet.
    if (fact !== undefined && before?.isStale !== true) this.confirm(entry, before?.response ?? ask(turn + 1), now);
    return (await entry.response).result;
  }

  /** Discards the responses that report these facts, and all other responses of their contracts that report no fact. */
  invalidate(facts: readonly WatchedFact[]): void {
    const names = facts.map(({ name }) => name);
    const contracts = contractsOf(facts);
    for (const entry of this.entries.values()) {
      entry.isStale ||= contracts.includes(entry.address) && (entry.fact === undefined || names.includes(entry.fact));
    }
  }

  private confirm(entry: Entry, other: Promise<ViewResponse>, askedAt: number): void {
    Promise.all([entry.response, other]).then(
      ([first, second]) => {
        const isIndependent = first.provider === undefined || first.provider !== second.provider;
        if (isIndependent && first.result === second.result) entry.until = askedAt + CONFIRMED_FACTOR * this.lifetimeMs;
      },
      () => undefined,
    );
  }
}
