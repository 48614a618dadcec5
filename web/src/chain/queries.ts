import { QueryClient, useQuery } from "@tanstack/preact-query";
import { useEffect } from "preact/hooks";
import { isLive, onChange } from "./changes";
import { readyNetwork, refreshNetwork, server } from "./networkState";
import { ask } from "../../../sdk/site/server";
import type { LoadState } from "../ui/parts";

/** A little more than a minute, so that no minute has two rounds. */
export const MINUTE_MS = 61_000;
/** Interval for something that is on its way. */
export const SOON_MS = 3_000;
const WITHOUT_STREAM_MS = 15_000;
/** Least time between two readings: for a change of their own subject, and for any event of the index. */
const GAP_MS = { own: 500, indexer: 4_000 } as const;
/** Time after the visitor's last input in which any event of the index is followed, and in which polls stay fast. */
const ATTENTION_MS = { indexer: 20_000, polls: 120_000 } as const;
/** Failures that asking again does not end. */
const LASTING = ["UNKNOWN", "BAD_REQUEST", "NOT_FOUND"];

/** The last value that was read, with its time in Unix seconds, and the code of a failure after it. */
export interface QueryResult<Value> extends LoadState {
  readonly value?: Value;
}

interface Options<Value> {
  /** Topics whose changes make it old (`CHANGES_PATH`). */
  readonly topics?: readonly (string | undefined)[];
  /** Milliseconds until it is read again, for a change that no topic tells. */
  readonly everyMs?: (value: Value | undefined) => number | undefined;
  /** True to show the last value until that of a new key is read. */
  readonly keepsLast?: boolean;
}

/** The cache of all pages. It also asks while the browser thinks that it is offline, so that a failure is shown. */
export const queries = new QueryClient({
  defaultOptions: { queries: { networkMode: "always", structuralSharing: false, staleTime: GAP_MS.own } },
});

/** Readings with a change that came while nobody looked. */
const missed = new WeakSet<object>();
let touchedAt = -Infinity;
const idleMs = (): number => performance.now() - touchedAt;

// A visitor who comes back gets what was left out while nobody looked.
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

/** Reads everything again, after something was done that may have changed it. */
export const readAgain = (): Promise<void> => queries.invalidateQueries();

const waiting = new Set<object>();

/** Reads a key again after a change: once for any number of them, and after the reading that is under way. */
async function reread(queryKey: readonly unknown[], topic: string): Promise<void> {
  const query = queries.getQueryCache().find({ queryKey });
  if (query === undefined || waiting.has(query)) return;
  if (document.hidden || (topic === "indexer" && idleMs() > ATTENTION_MS.indexer)) return void missed.add(query);
  waiting.add(query);
  await query.promise?.catch(() => undefined);
  const due = query.state.dataUpdatedAt + (topic === "indexer" ? GAP_MS.indexer : GAP_MS.own);
  await new Promise((resolve) => setTimeout(resolve, due - Date.now()));
  waiting.delete(query);
  await queries.invalidateQueries({ queryKey, exact: true });
}

/**
 * Reads a value through the cache, and again after each action and each change of its topics. A failure keeps the last
 * value, unless that is gone. It is part of the data, because the cache forgets an error at each new attempt.
 */
export function useCachedQuery<Value>(
  key: string,
  read: () => Promise<Value>,
  { topics = [], everyMs, keepsLast }: Options<Value> = {},
): QueryResult<Value> {
  const queryKey = [readyNetwork()?.id, key];
  const polled = isLive.value || topics.length === 0 ? undefined : WITHOUT_STREAM_MS;
  const { data } = useQuery({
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
  });
  useEffect(() => {
    const ends = topics.flatMap((topic) => (topic ? [onChange(topic, () => void reread(queryKey, topic))] : []));
    return () => ends.forEach((end) => end());
  }, [queryKey.join(), topics.join()]);
  return data ?? {};
}

/** Reads a path of the index's API. It follows the address or hash in the path, and any event while somebody looks. */
export function useApi<Value>(path: string, everyMs: Options<Value>["everyMs"] = () => MINUTE_MS): QueryResult<Value> {
  const [subject] = /\b0x[0-9a-f]{40}([0-9a-f]{24})?\b/.exec(path) ?? [];
  return useCachedQuery(path, () => ask<Value>(server, `/api${path}`), { topics: ["indexer", subject], everyMs });
}
