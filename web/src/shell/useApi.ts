import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { server } from "./networkState";
import { ServerError, ask } from "./server";

const POLL_MS = 2_000;

/** The last answer of the index, with its time in Unix seconds, and the code of a failure after it. */
export interface Reading<Value> {
  readonly value?: Value;
  readonly at?: number;
  readonly failure?: string;
}

/** Polls a path of the index's API while the page is visible. A failure keeps the last answer, unless that is gone. */
export function useApi<Value>(path: string, everyMs = POLL_MS): Reading<Value> {
  const reading = useSignal<Reading<Value>>({});
  useEffect(() => {
    let isShown = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const read = (): Promise<Reading<Value>> =>
      ask<Value>(server, `/api${path}`).then(
        (value) => ({ value, at: Date.now() / 1_000 }),
        (error: unknown) => {
          const failure = error instanceof ServerError ? error.code : "SERVER_SILENT";
          return { ...(failure !== "UNKNOWN" && reading.value), failure };
        },
      );
    const poll = async (isFirst = false): Promise<void> => {
      const next = isFirst || !document.hidden ? await read() : undefined;
      if (!isShown) return;
      if (next !== undefined) reading.value = next;
      timer = setTimeout(
        poll,
        next?.value === undefined && next?.failure !== "NOT_FOUND" ? Math.min(everyMs, 5 * POLL_MS) : everyMs,
      );
    };
    void poll(true);
    return () => {
      isShown = false;
      clearTimeout(timer);
    };
  }, [path, everyMs]);
  return reading.value;
}
