import { QueryClient, useQuery } from "@tanstack/preact-query";
import { readyNetwork, server } from "./networkState";
import { ServerError, ask } from "./server";

const POLL_MS = 2_000;

/** The last answer of the index, with its time in Unix seconds, and the code of a failure after it. */
export interface Reading<Value> {
  readonly value?: Value;
  readonly at?: number;
  readonly failure?: string;
}

/** The cache of all pages. It also asks while the browser thinks that it is offline, so that a failure is shown. */
export const queries = new QueryClient({ defaultOptions: { queries: { networkMode: "always" } } });

/**
 * Reads a path of the index's API, and again while the page is visible. A failure keeps the last answer, unless that is
 * gone. It is part of the data, because the cache forgets an error at each new attempt.
 */
export function useApi<Value>(path: string, everyMs = POLL_MS): Reading<Value> {
  const queryKey = [readyNetwork()?.id, path];
  const { data } = useQuery({
    queryKey,
    queryFn: (): Promise<Reading<Value>> =>
      ask<Value>(server, `/api${path}`).then(
        (value) => ({ value, at: Date.now() / 1_000 }),
        (error: unknown) => {
          const failure = error instanceof ServerError ? error.code : "SERVER_SILENT";
          return { ...(failure !== "UNKNOWN" && queries.getQueryData<Reading<Value>>(queryKey)), failure };
        },
      ),
    refetchInterval: ({ state: { data: last } }) =>
      last?.value === undefined && last?.failure !== "NOT_FOUND" ? Math.min(everyMs, 5 * POLL_MS) : everyMs,
  });
  return data ?? {};
}
