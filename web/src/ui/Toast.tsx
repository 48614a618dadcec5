import { effect, signal } from "@preact/signals";
import { t } from "./language";

const SHOWN_MS = 8_000;

/**
 * The message for the last action that succeeded or is still pending, and the path of the page on which to show it as a
 * toast.
 */
export const lastDone = signal<{ readonly text: string; readonly path: string; readonly isPending?: true } | undefined>(
  undefined,
);

// This runs synchronously with each change. A component's effect would run only after the next frame, until which the
// previous timer could still fire and remove a message that nobody has seen.
effect(() => {
  if (lastDone.value === undefined) return undefined;
  const timer = setTimeout(() => {
    lastDone.value = undefined;
  }, SHOWN_MS);
  return () => clearTimeout(timer);
});

export function Toast({ path }: { readonly path: string }) {
  const done = lastDone.value;
  return (
    <div aria-live="polite">
      {done?.path === path && (
        <p key={done.text} class="toast">
          {done.isPending ? done.text : t("Done: {text}", { text: done.text })}
        </p>
      )}
    </div>
  );
}
