import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { ticketOf, type Invitation } from "../../../../../protocol/api/invitations";
import { useSeeking } from "../useSeeking";
import { readiness, sendAction } from "../../invitations/invite";
import { INPUT_EVENTS, isPresent } from "../../invitations/presence";

/**
 * Keeps the user's ticket for an invitation in the lobby while the user is present, and navigates to the table once all
 * players are. The user is present while the page is visible and `isPresent` holds. No seat is taken, and so no wager is
 * at risk, at any other time.
 */
export function useMeeting(invitation: Invitation, game: HostedGame) {
  const { id, state } = invitation;
  const seeking = useSeeking(game);
  const isVisible = useSignal(!document.hidden);
  const activeAt = useRef(0);
  const hasStarted = useSignal(false);
  const ready = readiness.value?.id === id ? readiness.value : undefined;
  const expire = (): void => {
    if (readiness.value?.id === id) readiness.value = undefined;
  };
  useEffect(() => {
    const update = (): void => {
      // Timers stand still while a device sleeps.
      if (readiness.value && !isPresent(readiness.value, activeAt.current, Date.now())) expire();
      isVisible.value = !document.hidden;
    };
    const onInput = (): void => {
      // Input extends a confirmation, but does not revive one that has lapsed.
      update();
      activeAt.current = Date.now();
    };
    for (const type of INPUT_EVENTS) document.addEventListener(type, onInput, { passive: true });
    const timer = setInterval(update, 1_000);
    document.addEventListener("visibilitychange", update);
    return () => {
      clearInterval(timer);
      for (const type of INPUT_EVENTS) document.removeEventListener(type, onInput);
      document.removeEventListener("visibilitychange", update);
      expire();
    };
  }, []);
  const ticket = ready && state === "open" ? ticketOf({ ...invitation, settings: ready.settings }) : undefined;
  const wanted = isVisible.value ? ticket : undefined;
  // A ticket for other players, or one that is no longer wanted, is withdrawn. The next effect then submits the new one.
  useEffect(() => seeking.cancel, [`${wanted?.players}`]);
  useEffect(() => {
    if (seeking.isBusy || !wanted || ready === undefined || ready !== readiness.value) return;
    if (!isPresent(ready, activeAt.current, Date.now())) return;
    // The move clock starts as soon as the last seat is taken.
    import("../TablePage").catch(() => undefined);
    const { player, item, settings } = ready;
    const onStart = (table: string): void => {
      hasStarted.value = true;
      expire();
      sendAction(player, { type: "start", id, table }, settings).catch(() => undefined);
    };
    seeking.seek(wanted, item, { player, onStart, onFailure: expire });
  }, [`${wanted?.players}`, seeking.isBusy, ready]);
  // This page stays visible while the table's page loads, and must not offer to start the game again.
  const stage = hasStarted.value ? "sitting" : seeking.stage;
  return { isReady: ready !== undefined, stage, problem: ready ? undefined : seeking.problem };
}
