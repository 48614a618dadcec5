import type { L2Session } from "../../../../../sdk/layer2/sequencerApi";
import type { TableView } from "../../../../../sdk/site/table/tableView";
import { chainSeconds } from "../../../../../sdk/site/server";
import { requireNetwork } from "../../../chain/networkState";
import { t } from "../../../ui/language";

/** User-facing reasons why a move is delayed, keyed by layer 2 error code. */
const DELAYS: Readonly<Record<string, string>> = {
  RATE_LIMITED: t("you are moving faster than the game server allows"),
  BUSY: t("the game server is busy"),
  L1_UNAVAILABLE: t("the game server cannot reach the blockchain"),
  WRONG_TIME: t("games are paused, or this game has run out of time"),
};

/**
 * Time after a deadline from which a missing timeout indicates an outage. The sequencer gives extra time after a move
 * that is 30 seconds late by its batch's timestamp, which normally lags by up to 15 seconds.
 */
const SUSPENDED_SECONDS = 45;

/** Returns the Unix second by which the player to move has to move, including any extra time. */
export const deadlineOf = ({ deadline, extraTimeUntil }: L2Session): bigint => extraTimeUntil ?? deadline;

/** Returns the seconds until a deadline by the chain's clock. */
export const secondsUntil = (deadline: bigint): number => Number(deadline) - chainSeconds(requireNetwork());

/** Formats the time that is left, such as 0:42. */
export function clockOf(seconds: number): string {
  const left = Math.max(0, seconds);
  const parts = [Math.floor(left / 3_600), Math.floor(left / 60) % 60, left % 60].slice(left < 3_600 ? 1 : 0);
  return parts.map((part, at) => `${part}`.padStart(at === 0 ? 1 : 2, "0")).join(":");
}

/** Returns the text below the board. It is short, so that its row never grows. `turnNoticeOf` gives the details. */
export function turnOf({ isSending, awaitsCertificate, session, seat, due }: TableView): string {
  if (awaitsCertificate) return t("Waiting for the validators to certify both moves…");
  if (isSending) return t("Sending your move…");
  if (seat === undefined) return t("You are spectating.");
  if (session === undefined || !due.includes(seat)) return t("Waiting for opponent");
  return session.extensions > 0 ? t("Your move (clock restarted)") : t("Your move");
}

/** Explains why the player's move is delayed or the clock is unusual. Returns undefined for a normal turn. */
export function turnNoticeOf({
  isSending,
  delay,
  rejection,
  forcing,
  session,
  seat,
  due,
}: TableView): string | undefined {
  if (forcing === "accepted") return t("The game server did not accept your move, so it is being sent on-chain.");
  if (forcing === "rejected") {
    return t("Neither the game server nor the blockchain has accepted your move yet. Keep this page open.");
  }
  if ((delay ?? rejection) !== undefined && isSending) {
    const reason = DELAYS[delay ?? ""] ?? t("the game server rejected it");
    return t("Your move is delayed because {reason}. Keep this page open while it retries.", { reason });
  }
  if (isSending || seat === undefined || session === undefined) return undefined;
  return due.includes(seat) ? ownTurnNoticeOf(session) : opponentsTurnNoticeOf(session);
}

function ownTurnNoticeOf(session: L2Session): string | undefined {
  if (secondsUntil(deadlineOf(session)) < 0) return t("You are out of time. Move now, before the timeout is claimed");
  if (session.extraTimeUntil !== undefined) return t("Your move. The game was interrupted, so you have extra time.");
  return undefined;
}

/** An outage is inferred from the missing timeout, because the sequencer may be unable to report it. */
function opponentsTurnNoticeOf(session: L2Session): string | undefined {
  const left = secondsUntil(deadlineOf(session));
  if (left < -SUSPENDED_SECONDS) {
    return t(
      "Your opponent is out of time, but timeouts are suspended during and just after an outage. You have not won yet. If they still move, you get extra time to reply.",
    );
  }
  if (left < 0) return t("Your opponent is out of time, but can still move until the timeout is claimed");
  if (session.extraTimeUntil !== undefined || session.extensions > 0) {
    return t("The game was interrupted, so your opponent has extra time. If they move late, you get extra time too.");
  }
  return undefined;
}
