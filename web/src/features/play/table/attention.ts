import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { isTurnAlerted } from "../../../account/turnAlert";
import { t } from "../../../ui/language";

/**
 * Sound effects as ZzFX parameter lists: volume, randomness, frequency, attack, sustain, release, shape, and so on up
 * to pitch jump and pitch jump time.
 */
const SOUNDS = {
  begin: [0.6, 0, 392, 0.01, 0.2, 0.3, 1, 1, 0, 0, 196, 0.1],
  turn: [0.4, 0, 660, 0.005, 0.02, 0.12, 0],
  won: [0.6, 0, 523, 0.01, 0.3, 0.4, 1, 1, 0, 0, 262, 0.08, 0.16],
  lost: [0.5, 0, 294, 0.01, 0.2, 0.4, 1, 1, 0, 0, -74, 0.15],
} as const;
/**
 * How long a turn must last before the player is alerted. The delay avoids alerts for moves that the board makes
 * automatically.
 */
const SETTLE_MS = 400;
const MARK = `● ${t("Your move")} · `;

export const isMuted = signal(localStorage.getItem("muted") !== null);

export function mute(muted: boolean): void {
  isMuted.value = muted;
  if (muted) localStorage.setItem("muted", "");
  else localStorage.removeItem("muted");
}

/** Plays a sound effect, unless the player has muted sounds or has not interacted with the page yet. */
export function sound(name: keyof typeof SOUNDS): void {
  if (isMuted.value || !navigator.userActivation?.hasBeenActive) return;
  import("zzfx").then(({ zzfx }) => zzfx(...SOUNDS[name])).catch(() => undefined);
}

/**
 * Alerts the player that it is their turn, by changing the page title and playing a sound. If the tab is hidden and
 * notifications are allowed, it also shows a notification.
 */
export function useTurnAlert(isDue: boolean, game: string): void {
  useEffect(() => {
    if (!isDue) return;
    const mark = (): void => void (document.title.startsWith(MARK) || (document.title = MARK + document.title));
    const titles = new MutationObserver(mark);
    const timer = setTimeout(() => {
      mark();
      isTurnAlerted.value = true;
      titles.observe(document.head, { childList: true, subtree: true });
      sound("turn");
      if (document.hidden) notify(game);
    }, SETTLE_MS);
    return () => {
      clearTimeout(timer);
      isTurnAlerted.value = false;
      titles.disconnect();
      document.title = document.title.replace(MARK, "");
    };
  }, [isDue]);
}

function notify(game: string): void {
  try {
    if (Notification.permission === "granted") new Notification(t("Your move"), { body: game, tag: game });
  } catch {
    // Mobile browsers only allow service workers to show notifications.
  }
}
