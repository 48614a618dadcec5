import type { QueryClient, QueryFilters } from "@tanstack/query-core";

/**
 * Invalidates all queries that match `filters`, so that each active one gets the result of a fetch that starts after
 * this call.
 *
 * The cache restarts a fetch that is in progress only if the query already has data. A first fetch continues and may
 * return outdated data, so it is repeated when it has finished.
 */
export function invalidateAll(client: QueryClient, filters?: QueryFilters): Promise<void> {
  for (const { state, promise, queryKey } of client.getQueryCache().findAll({ ...filters, fetchStatus: "fetching" })) {
    const repeat = (): Promise<void> => client.invalidateQueries({ queryKey, exact: true });
    if (state.data === undefined) void promise?.then(repeat, repeat);
  }
  return client.invalidateQueries(filters);
}
