import { QueryClient, useQuery, type UseQueryOptions } from "@tanstack/preact-query";
import { useEffect } from "preact/hooks";
import { sleep } from "../../../sdk/sleep";
import { isLive, onChange } from "./changes";
import { invalidateAll } from "./invalidateAll";
import { readyNetwork, refreshNetwork, server } from "./networkState";
import { ask } from "../../../sdk/site/server";
import type { LoadState } from "../ui/parts";

/** A polling interval of slightly more than a minute, so that two polls never fall within the same minute. */
export const MINUTE_MS = 61_000;
/** Polling interval for data that is expected to change soon, such as a pending transfer. */
export const SOON_MS = 3_000;
const WITHOUT_STREAM_MS = 15_000;
/**
 * Minimum time between two fetches of a query. `own` applies after a change to one of its specific topics, and
 * `indexer` after any indexer event.
 */
const GAP_MS = { own: 500, indexer: 4_000 } as const;
/**
 * How long after their last input the user counts as active. Within `indexer`, queries refetch on any indexer event.
 * Within `polls`, they keep polling at their full rate.
 */
const ATTENTION_MS = { indexer: 20_000, polls: 120_000 } as const;
/** Error codes for which a retry will not help. */
const LASTING = ["UNKNOWN", "BAD_REQUEST", "NOT_FOUND", "SAMPLES_ONLY", "DAY_NOT_OVER"];

/**
 * The state of a query: the last value fetched, the time of that fetch in Unix seconds, and the error code if a later
 * fetch failed.
 */
export interface QueryResult<Value> extends LoadState {
  readonly value?: Value;
}

interface Options<Value> {
  /** The topics of the change stream (`CHANGES_PATH`) whose notifications invalidate the query. */
  readonly topics?: readonly (string | undefined)[];
  /** Returns the polling interval in milliseconds, for data that can change without a notification. */
  readonly everyMs?: (value: Value | undefined) => number | undefined;
  /** If true, the previous value is shown while the value for a new key is loading. */
  readonly keepsLast?: boolean;
}

/**
 * The query cache that all pages share. It also fetches while the browser reports being offline, so that the failure is
 * shown to the user.
 */
export const queries = new QueryClient({
  defaultOptions: { queries: { networkMode: "always", structuralSharing: false, staleTime: GAP_MS.own } },
});

/** Queries whose change notification was skipped because the page was hidden or the user was idle. */
const missed = new WeakSet<object>();
let touchedAt = -Infinity;
const idleMs = (): number => performance.now() - touchedAt;

// When the user becomes active again, refetch the queries that became stale while they were idle.
for (const event of ["pointerdown", "pointermove", "keydown", "wheel"]) {
  const touch = (): void => {
    const idle = idleMs();
    touchedAt = performance.now();
    if (idle < ATTENTION_MS.indexer) return;
    if (Math.min(idle, touchedAt) > MINUTE_MS) refreshNetwork().catch(() => undefined);
    void queries.refetchQueries({
      type: "active",
      predicate: (query) => missed.delete(query) || query.isStaleByTime(MINUTE_MS),
    });
  };
  addEventListener(event, touch, { passive: true });
}

/** Invalidates all queries. Call it after an action that may have changed any data. */
export const readAgain = (): Promise<void> => invalidateAll(queries);

const waiting = new Set<object>();

/**
 * Refetches a query after a change notification. It combines multiple notifications into one refetch, and first waits
 * for any fetch in progress.
 */
async function reread(queryKey: readonly unknown[], topic: string): Promise<void> {
  const query = queries.getQueryCache().find({ queryKey });
  if (query === undefined || waiting.has(query)) return;
  if (document.hidden || (topic === "indexer" && idleMs() > ATTENTION_MS.indexer)) return void missed.add(query);
  waiting.add(query);
  await query.promise?.catch(() => undefined);
  const due = query.state.dataUpdatedAt + (topic === "indexer" ? GAP_MS.indexer : GAP_MS.own);
  await sleep(due - Date.now());
  waiting.delete(query);
  await queries.invalidateQueries({ queryKey, exact: true });
}

/**
 * Fetches a value through the query cache, and refetches it after every user action and whenever one of its topics
 * changes.
 *
 * If a fetch fails, the last value is kept, unless the error is `UNKNOWN`, which means that the data no longer exists.
 * The error code is stored in the query's data, because the cache clears its own error at each new attempt.
 */
export function useCachedQuery<Value>(
  key: string,
  read: () => Promise<Value>,
  { topics = [], everyMs, keepsLast }: Options<Value> = {},
): QueryResult<Value> {
  const queryKey = [readyNetwork()?.id, key];
  const polled = isLive.value || topics.length === 0 ? undefined : WITHOUT_STREAM_MS;
  const options: UseQueryOptions<QueryResult<Value>> = {
    queryKey,
    queryFn: (): Promise<QueryResult<Value>> =>
      read().then(
        (value) => ({ value, at: Date.now() / 1_000 }),
        (error: { readonly code?: unknown }) => {
          const failure = typeof error.code === "string" ? error.code : "SERVER_UNAVAILABLE";
          return { ...(failure !== "UNKNOWN" && queries.getQueryData<QueryResult<Value>>(queryKey)), failure };
        },
      ),
    placeholderData: (last) => (keepsLast ? last : undefined),
    refetchInterval: ({ state: { data: { value, failure } = {} } }) => {
      const wanted = failure === undefined || LASTING.includes(failure) ? everyMs?.(value) : SOON_MS;
      const ms = Math.min(wanted ?? Infinity, polled ?? Infinity);
      const isWatched = Math.min(idleMs(), performance.now()) < ATTENTION_MS.polls;
      return ms !== Infinity && (isWatched ? ms : Math.max(ms, MINUTE_MS));
    },
  };
  // The client is passed explicitly, because a sheet is rendered outside the app's `QueryClientProvider`.
  const { data } = useQuery(options, queries);
  useEffect(() => {
    const ends = topics.flatMap((topic) => (topic ? [onChange(topic, () => void reread(queryKey, topic))] : []));
    return () => ends.forEach((end) => end());
  }, [queryKey.join(), topics.join()]);
  return data ?? {};
}

/**
 * Fetches a path of the indexer's API. It refetches when the address or hash in the path is affected by a change, and
 * on any indexer event while the user is active.
 */
export function useApi<Value>(path: string, everyMs: Options<Value>["everyMs"] = () => MINUTE_MS): QueryResult<Value> {
  const [subject] = /\b0x[0-9a-f]{40}([0-9a-f]{24})?\b/.exec(path) ?? [];
  return useCachedQuery(path, () => ask<Value>(server, `/api${path}`), { topics: ["indexer", subject], everyMs });
}
