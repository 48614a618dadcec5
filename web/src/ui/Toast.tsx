import { signal } from "@preact/signals";

/** The outcome of the last action, and the path of the page on which to show it. */
export const toast = signal<{ readonly text: string; readonly path: string } | undefined>(undefined);

/** Places a new toast above the notices, so that it hides none of them. */
function raise(element: HTMLElement | null): void {
  if (element) element.style.marginBottom = `${document.querySelector(".notices")?.clientHeight}px`;
}

export function Toast({ path }: { readonly path: string }) {
  const shown = toast.value;
  return (
    <div aria-live="polite">
      {shown?.path === path && (
        <p key={shown.text} ref={raise} class="toast">
          {shown.text}
        </p>
      )}
    </div>
  );
}
