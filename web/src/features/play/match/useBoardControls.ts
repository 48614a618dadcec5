import "./match.css";
import { useEffect } from "preact/hooks";
import type { BoardFeed } from "../board/boardFeed";

/** The class on the document that keeps touch gestures from scrolling or refreshing it. */
const PLAYING = "playing-match";

function focusBoard(): void {
  if (document.querySelector("dialog[open]") !== null) return;
  document.querySelector<HTMLElement>(".table-board .board iframe")?.focus({ preventScroll: true });
}

/**
 * Directs the keyboard and touch gestures to the board while a match is being played. The board gets the focus when it
 * has loaded, and again after a click on the page or a dialog took it. The Tab key still leads out of the board.
 */
export function useBoardControls(feed: BoardFeed | undefined, isPlaying: boolean): void {
  useEffect(() => {
    if (feed === undefined || !isPlaying) return undefined;
    const ended = new AbortController();
    const { signal } = ended;
    // The delay lets a button open its dialog first.
    const refocus = (): void => void setTimeout(() => signal.aborted || focusBoard());
    for (const type of ["click", "close"]) document.addEventListener(type, refocus, { capture: true, signal });
    feed.onLoad = refocus;
    refocus();
    document.documentElement.classList.add(PLAYING);
    return () => {
      ended.abort();
      document.documentElement.classList.remove(PLAYING);
    };
  }, [feed, isPlaying]);
}
