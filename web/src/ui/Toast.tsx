import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { t } from "./language";

const SHOWN_MS = 8_000;

/** The message for the last successful action, and the path of the page on which to show it as a toast. */
export const lastDone = signal<{ readonly text: string; readonly path: string } | undefined>(undefined);

export function Toast({ path }: { readonly path: string }) {
  const done = lastDone.value;
  useEffect(() => {
    const timer = setTimeout(() => (lastDone.value = undefined), SHOWN_MS);
    return () => clearTimeout(timer);
  }, [done]);
  return (
    <div aria-live="polite">
      {done?.path === path && (
        <p key={done.text} class="toast">
          {t("Done: {text}", { text: done.text })}
        </p>
      )}
    </div>
  );
}
