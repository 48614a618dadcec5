import { useEffect } from "preact/hooks";
import { isSubscribed } from "../../../account/notifications";
import { isTurnAlerted } from "../../../account/turnAlert";
import { t } from "../../../ui/language";
import { sound } from "../board/sound";

/**
 * How long a turn must last before the player is alerted. The delay avoids alerts for moves that the board makes
 * automatically.
 */
const SETTLE_MS = 400;
const MARK = `● ${t("Your move")} · `;

/**
 * Alerts the player that it is their turn, by changing the page title and playing a sound. If the tab is hidden and
 * notifications are allowed, it also shows a notification, unless a push message is going to.
 */
export function useTurnAlert(isDue: boolean, game: string): void {
  useEffect(() => {
    if (!isDue) return;
    const mark = (): void => {
      if (!document.title.startsWith(MARK)) document.title = MARK + document.title;
    };
    const titles = new MutationObserver(mark);
    const timer = setTimeout(() => {
      mark();
      isTurnAlerted.value = true;
      titles.observe(document.head, { childList: true, subtree: true });
      sound("turn");
      if (document.hidden && !isSubscribed.value) notify(game);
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
