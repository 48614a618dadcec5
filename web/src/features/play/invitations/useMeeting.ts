import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { ticketOf, type Invitation } from "../../../../../protocol/api/invitations";
import { useSeeking } from "../useSeeking";
import { readiness, sendAction } from "./invite";

/**
 * Keeps the user's ticket for an invitation in the lobby while the user is present, and navigates to the table once all
 * players are. The user is present if they have confirmed the invitation recently and its page is visible. No seat is
 * taken, and so no wager is at risk, at any other time.
 */
export function useMeeting(invitation: Invitation) {
  const [{ id, state }, seeking, isVisible] = [invitation, useSeeking(), useSignal(!document.hidden)];
  const ready = readiness.value?.id === id ? readiness.value : undefined;
  const lapse = (): void => void (readiness.value?.id === id && (readiness.value = undefined));
  useEffect(() => {
    const update = (): void => {
      // Timers stand still while a device sleeps.
      if (Date.now() >= (readiness.value?.until ?? 0)) lapse();
      isVisible.value = !document.hidden;
    };
    const timer = setInterval(update, 1_000);
    document.addEventListener("visibilitychange", update);
    return () => {
      clearInterval(timer);
      document.removeEventListener("visibilitychange", update);
      lapse();
    };
  }, []);
  const ticket = ready && state === "open" ? ticketOf({ ...invitation, settings: ready.settings }) : undefined;
  const wanted = isVisible.value ? ticket : undefined;
  // A ticket for other players, or one that is no longer wanted, is withdrawn. The next effect then submits the new one.
  useEffect(() => seeking.cancel, [`${wanted?.players}`]);
  useEffect(() => {
    if (seeking.isBusy || !wanted || ready === undefined || ready !== readiness.value || Date.now() >= ready.until)
      return;
    // The move clock starts as soon as the last seat is taken.
    import("../table/TablePage").catch(() => undefined);
    const { player, item, settings } = ready;
    const onStart = (table: string): void => {
      lapse();
      sendAction(player, { type: "start", id, table }, settings).catch(() => undefined);
    };
    seeking.seek(wanted, item, { player, onStart, onFailure: lapse });
  }, [`${wanted?.players}`, seeking.isBusy, ready]);
  return { isReady: ready !== undefined, stage: seeking.stage, problem: ready ? undefined : seeking.problem };
}
