import { signal } from "@preact/signals";

/** The outcome of the last action, and the path of the page on which to show it. */
export const toast = signal<{ readonly text: string; readonly path: string } | undefined>(undefined);

/**
 * Keeps a toast above the notices, which can appear, grow or disappear while it is shown. The toast takes no
 * input, so it can make way for them, and it does so with a transform, which leaves the layout unchanged.
 * @returns A function that stops following the notices. Preact calls it when the toast is removed.
 */
function keepAboveNotices(element: HTMLElement | null): (() => void) | undefined {
  const notices = document.querySelector(".notices");
  if (element === null || notices === null) return undefined;
  const observer = new ResizeObserver(() => {
    element.style.translate = `0 -${notices.clientHeight}px`;
  });
  observer.observe(notices);
  return () => observer.disconnect();
}

export function Toast({ path }: { readonly path: string }) {
  const shown = toast.value;
  return (
    <div aria-live="polite">
      {shown?.path === path && (
        <p key={shown.text} ref={keepAboveNotices} class="toast">
          {shown.text}
        </p>
      )}
    </div>
  );
}
