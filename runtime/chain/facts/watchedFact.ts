import type { ChainLog, Fact } from "../../ports";

/** Defines a fact: the contracts that hold it, the events that change it, and the views that report it. */
export interface WatchedFact {
  readonly name: Fact;
  readonly addresses: readonly string[];
  /**
   * The first topics of the events that change the fact. If absent, every event of its contracts does.
   * If it is empty, the fact never changes.
   */
  readonly events?: readonly string[];
  /**
   * The selectors of the views that report the fact. They are cached for minutes, so each must depend only on its own
   * contract's storage, and not on the time.
   */
  readonly views?: readonly string[];
  /** A storage slot that changes whenever the views do. If absent, any change of the contract's storage counts. */
  readonly slot?: string;
  /** True if the final block must be read as soon as it includes a change. */
  readonly needsFinality: boolean;
}

export function isHeldBy({ addresses }: WatchedFact, address: string): boolean {
  const wanted = address.toLowerCase();
  return addresses.some((each) => each.toLowerCase() === wanted);
}

export function isChangedBy(fact: WatchedFact, { address, topics }: ChainLog): boolean {
  const [event = ""] = topics;
  return isHeldBy(fact, address) && (fact.events?.includes(event) ?? true);
}

/** Returns the addresses of the facts' contracts in lowercase, each once. */
export function contractsOf(facts: readonly WatchedFact[]): readonly string[] {
  const addresses = facts.flatMap((fact) => fact.addresses);
  return [...new Set(addresses.map((address) => address.toLowerCase()))];
}
