import { matchFilter, type Filter } from "nostr-tools/filter";
import type { NostrEvent } from "../../protocol/nostr/nostr";

/**
 * Maximum number of filters in a subscription, and of values in all of their lists together. Every subscription is
 * compared with every new event for its key, and no rate limit counts that work.
 */
export const FILTER_LIMITS = { filters: 10, values: 400 } as const;

/** Returns true if a subscription's filters are within `FILTER_LIMITS`. An empty list counts as one value. */
export function areSmall(filters: readonly Filter[]): boolean {
  const lists = filters.flatMap((filter) => Object.values<unknown>(filter).filter(Array.isArray));
  const values = lists.reduce((sum, { length }) => sum + Math.max(1, length), 0);
  return filters.length <= FILTER_LIMITS.filters && values <= FILTER_LIMITS.values;
}

/**
 * Returns a function that tests whether a filter matches an event. It takes one step for each value in the filter,
 * whereas `matchFilter` alone compares every value with every tag.
 */
export function matcherOf(event: NostrEvent): (filter: Filter) => boolean {
  const tags = new Map<string, Set<string | undefined>>();
  for (const [name, value] of event.tags) tags.getOrInsert(`#${name}`, new Set()).add(value);
  return (filter) => {
    const others: Record<string, unknown> = {};
    for (const [field, wanted] of Object.entries<unknown>(filter)) {
      if (!field.startsWith("#")) others[field] = wanted;
      else if (!(wanted as readonly string[]).some((value) => tags.get(field)?.has(value))) return false;
    }
    return matchFilter(others as Filter, event);
  };
}
