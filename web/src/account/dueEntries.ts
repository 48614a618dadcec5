import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { InboxEntry } from "../chain/webApps";

const bySource = signal<Readonly<Record<string, readonly InboxEntry[]>>>({});

/** Returns what waits for the signed-in account, apart from its games. The header counts these entries. */
export const dueEntries = (): readonly InboxEntry[] => Object.values(bySource.value).flat();

/** Adds a source's entries to `dueEntries` for as long as the calling component is mounted. */
export function useDueEntries(source: string, entries: readonly InboxEntry[]): void {
  useEffect(() => {
    const set = (to: readonly InboxEntry[]): void => {
      bySource.value = { ...bySource.peek(), [source]: to };
    };
    set(entries);
    return () => set([]);
  }, [JSON.stringify(entries)]);
}
