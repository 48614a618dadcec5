import { signal } from "@preact/signals";

/** The current path. */
export const path = signal(location.pathname);
/** The current query, with its question mark. */
export const query = signal(location.search);

function follow(): void {
  path.value = location.pathname;
  query.value = location.search;
  scrollTo(0, 0);
  document.querySelector("main")?.focus({ preventScroll: true });
}

/** Goes to another page of this site without a reload. */
export function go(to: string, { replace = false } = {}): void {
  history[replace ? "replaceState" : "pushState"](null, "", to);
  follow();
}

/** Lets links and the browser's buttons change the page in place. */
export function followLinks(): void {
  addEventListener("popstate", follow);
  addEventListener("click", (event) => {
    const link = event.target instanceof Element ? event.target.closest("a") : null;
    const isPlain = event.button === 0 && !event.metaKey && !event.ctrlKey && !event.shiftKey && !event.altKey;
    if (link === null || link.origin !== location.origin || link.target !== "" || !isPlain) return;
    if (link.hasAttribute("download")) return;
    event.preventDefault();
    go(link.pathname + link.search);
  });
}
