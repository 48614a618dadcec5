import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { changes } from "./useAction";

const POLL_MS = 15_000;
const RETRY_MS = 3_000;

export interface Reading<Value> {
  /** The last value that was read; a failure never changes it. */
  readonly value?: Value;
  /** Unix milliseconds at which it was read. */
  readonly at?: number;
  readonly hasFailed?: boolean;
}

/** Reads a value now, after each action, and regularly while the page is seen. Another `subject` drops the old value. */
export function useReading<Value>(read: () => Promise<Value>, subject = "", everyMs = POLL_MS): Reading<Value> {
  const last = useSignal<Reading<Value> & { readonly subject?: string }>({});
  const own = (): Reading<Value> => (last.value.subject === subject ? last.value : {});
  useEffect(() => {
    let isStopped = false;
    const poll = async (): Promise<void> => {
      while (!isStopped) {
        const isSeen = !document.hidden || own().at === undefined;
        const next: Reading<Value> = isSeen
          ? await read().then(
              (value) => ({ value, at: Date.now() }),
              () => ({ ...own(), hasFailed: true }),
            )
          : own();
        if (!isStopped) last.value = { ...next, subject };
        await new Promise((resolve) => setTimeout(resolve, next.hasFailed || !isSeen ? RETRY_MS : everyMs));
      }
    };
    void poll();
    return () => void (isStopped = true);
  }, [subject, changes.value]);
  return own();
}

/** Says that a reading is missing or old; empty if it is current. */
export function Age({ of: { at, hasFailed }, source }: { readonly of: Reading<unknown>; readonly source: string }) {
  if (!hasFailed) return at === undefined ? <p class="muted">Reading {source}…</p> : null;
  return (
    <p class="problem" role="alert">
      {source} does not answer.{" "}
      {at === undefined ? "Nothing is lost." : `These figures are from ${new Date(at).toLocaleTimeString()}.`} This page
      tries again by itself.
    </p>
  );
}
