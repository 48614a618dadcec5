import { useSignal } from "@preact/signals";
import { useLayoutEffect } from "preact/hooks";

/** Matches every element that accepts typed text. An input type that is not listed here counts as a text field. */
const TEXT_FIELDS =
  "textarea, [contenteditable], input:not([type=radio], [type=checkbox], [type=range], [type=file], [type=submit])";
const FOCUS_POLL_MS = 250;

/** The dialog from which a frame last took the focus. All boards on the page stay removed until it is gone. */
let interrupted: Element | null = null;

/**
 * Returns true while the web app needs the keyboard, or undefined until the page has been inspected.
 *
 * A framed page can take the keyboard focus at any time, even if it is inert, hidden or behind a modal dialog. Only
 * removing its frame prevents that. The app needs the keyboard while it shows a text field, and while it shows a dialog
 * from which a frame has taken the focus. This hook watches the whole document, so fields need not announce themselves.
 */
export function useKeyboardNeeded(): boolean | undefined {
  const isNeeded = useSignal<boolean | undefined>(undefined);
  useLayoutEffect(() => {
    const update = (): void => {
      const fields = [...document.querySelectorAll(TEXT_FIELDS)];
      isNeeded.value = interrupted?.isConnected === true || fields.some((field) => field.getClientRects().length > 0);
    };
    const checkFocus = (): void => {
      // The document still has the focus if it went to one of its frames, but not if it went to another window.
      if (document.hasFocus()) interrupted = document.querySelector("dialog[open]");
      update();
    };
    const observer = new MutationObserver(update);
    const ended = new AbortController();
    observer.observe(document.body, { subtree: true, childList: true, attributes: true });
    // A style sheet can reveal a field without any change to the document.
    for (const type of ["focusin", "resize"]) addEventListener(type, update, { signal: ended.signal });
    addEventListener("blur", () => setTimeout(checkFocus), { signal: ended.signal });
    // Firefox does not reliably send an event when a frame in another process takes the focus.
    const timer = setInterval(() => document.activeElement?.tagName === "IFRAME" && checkFocus(), FOCUS_POLL_MS);
    update();
    return () => {
      clearInterval(timer);
      observer.disconnect();
      ended.abort();
    };
  }, []);
  // If a removed frame had the focus, Chromium would send the keys nowhere. The page takes the focus back before the
  // next paint, so that no key press is lost.
  useLayoutEffect(() => void (isNeeded.value === true && window.focus()), [isNeeded.value]);
  return isNeeded.value;
}
