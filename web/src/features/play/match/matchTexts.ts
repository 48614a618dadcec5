import { sharesIn } from "../../../../../protocol/game/live";
import type { CancelReason } from "../../../../../protocol/game/liveMessages";
import type { BoardError } from "../../../../../protocol/game/tableProtocol";
import { t } from "../../../ui/language";
import type { MatchState } from "./onlineMatch";

/** A message that covers the board. */
export interface Notice {
  readonly title: string;
  readonly text: string;
  /** What the player can do: take the seat back, reload the page, or leave for another game. */
  readonly action?: "reconnect" | "reload" | "leave";
}

/** What a page knows about a match whose table has no result yet. */
export interface Unsettled {
  /** Undefined if this page has no match token. */
  readonly match: MatchState | undefined;
  /** True if the signed-in account has a seat at the table. */
  readonly isSeated: boolean;
  readonly hasWager: boolean;
  /** The time at which the table closes unless it gets a verdict, formatted for display. */
  readonly time: string;
  /** True while a verdict is being sent to the table. */
  readonly isSending: boolean;
  /** The reason why the verdict could not be queued. */
  readonly postError?: BoardError | undefined;
}

function reasonOf(reason: CancelReason): string {
  switch (reason) {
    case "NOT_STARTED":
      return t("Its table did not start as agreed.");
    case "RULES_FAILED":
      return t("The game’s rules failed. Report this to the game’s developer.");
    case "OUT_OF_TIME":
      return t("It was delayed for so long that it could not finish in time.");
  }
}

/** Returns the notice for a match that cannot be played on this page right now, or undefined if it can. */
export function noticeOf(unsettled: Unsettled): Notice | undefined {
  const { match, isSeated, hasWager, time, isSending, postError } = unsettled;
  if (match === undefined) return isSeated ? otherDeviceNotice() : spectatorNotice();
  const refund = hasWager
    ? t("All wagers will be refunded at {time}, or later after an outage. You can leave this page.", { time })
    : t("Nobody wins, and no rating changes. The table closes at {time}.", { time });
  const withoutResult = (title: string, why: string): Notice => ({ title, text: `${why} ${refund}`, action: "leave" });
  const { link, result, stage } = match;
  if (result?.type === "cancelled") return withoutResult(t("The match was cancelled"), reasonOf(result.reason));
  if (postError === "ILLEGAL") {
    return withoutResult(t("The match has no valid result"), t("The referee’s verdict does not fit this table."));
  }
  if (postError !== undefined) {
    const text = t("This browser could not send it. Reload the page before {time} to try again.", { time });
    return { title: t("The result is not recorded yet"), text, action: "reload" };
  }
  if (result !== undefined || isSending) return undefined;
  if (link === "lost") {
    const why = t("The referee no longer has it, probably because the referee was restarted.");
    return withoutResult(t("The match cannot continue"), why);
  }
  if (link === "replaced") {
    const text = t("Another page has taken over your seat, and the match continues there.");
    return { title: t("This game is open in another tab."), text, action: "reconnect" };
  }
  if (link !== "connecting" || stage === "loading") return undefined;
  const text = hasWager
    ? t("The match may continue without you. If it gets no result, all wagers are refunded at {time}.", { time })
    : t("The match may continue without you. Check your connection.");
  return { title: t("Reconnecting to the referee…"), text };
}

const otherDeviceNotice = (): Notice => ({
  title: t("You are playing on another device"),
  text: t("A real-time match can be played only in the browser that joined it. The result will appear here."),
});

const spectatorNotice = (): Notice => ({
  title: t("This match is in progress"),
  text: t("Real-time matches cannot be watched. The result will appear here."),
  action: "leave",
});

/**
 * Returns the line below the board.
 * @param isUnavailable True if the sequencer does not respond. That matters only once there is a verdict to post.
 */
export function statusOf({ match, isSending }: Unsettled, isUnavailable: boolean): string | undefined {
  if (match === undefined) return undefined;
  const { link, result, stage } = match;
  if (result?.type === "verdict" || isSending) {
    return isUnavailable
      ? t("The game server is not responding. Keep this page open, so that it can send the result.")
      : t("Recording the result…");
  }
  if (link === "connecting") return stage === "loading" ? t("Connecting to the referee…") : undefined;
  if (link !== "connected") return undefined;
  if (stage === "loading") return t("Starting the match…");
  return stage === "waiting" ? t("Waiting for the other players…") : t("A real-time match, refereed by this site.");
}

/**
 * Returns a warning if the shares that the table has settled are not confirmed by this page's own simulation. A page
 * that never simulated the match has nothing to compare. The comparison cannot detect a referee that drops a player's
 * inputs.
 */
export function warningOf(match: MatchState | undefined, settledShares: readonly number[]): string | undefined {
  if (match === undefined) return undefined;
  const { result, stage, hasDiverged } = match;
  if (result === undefined) {
    return stage === "loading"
      ? undefined
      : t(
          "This page did not see the match end, so it cannot confirm this result. If you were connected, tell the site operator.",
        );
  }
  const isSame = result.type === "verdict" && sharesIn(result.move).join() === settledShares.join();
  if (!isSame) return t("This result differs from the one that this page received. Tell the site operator.");
  return hasDiverged
    ? t("The referee’s version of the match differs from this page’s simulation. Tell the site operator.")
    : undefined;
}
