import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { ticketOf, type Invitation } from "../../../../../protocol/api/invitations";
import { ServerError } from "../../../../../sdk/site/server";
import { useAction } from "../../../chain/useAction";
import { joinedGame } from "../tournament";
import { useSeeking } from "../useSeeking";
import { confirmInvitation, preparedPlayer, readiness, sendAction } from "../../invitations/invite";
import { INPUT_EVENTS, isPresent } from "../../invitations/presence";

/** The errors that the ready check reports to all players in the same words. */
const FAILED_STARTS = ["NOBODY_SAT", "TOO_SLOW"];

/**
 * Keeps the user's ticket for an invitation in the lobby while the user is present, and navigates to the table once all
 * players are. The user is present while the page is visible and `isPresent` holds. No seat is taken, and so no wager is
 * at risk, at any other time. The ticket is what makes the user ready in the lobby's ready check.
 *
 * @param isPlayer True if the user has one of the invitation's seats.
 * @param item The item that the user has chosen to bring, or 0 for none.
 */
export function useReadiness(invitation: Invitation, game: HostedGame, isPlayer: boolean, item: bigint) {
  const { id, state, settings } = invitation;
  const seeking = useSeeking(game);
  const confirming = useAction();
  const isExplained = useSignal(false);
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
  const confirm = (): void =>
    confirming.run(async () => {
      await confirmInvitation({ type: "join", id }, settings, item, await preparedPlayer(id, settings));
    });
  // Opening the page or returning to it is enough for a free game, unless this browser still needs a session key.
  const isAutomatic = isPlayer && state === "open" && settings.stake === "0" && isVisible.value;
  useEffect(() => {
    if (!isAutomatic || readiness.value?.id === id) return;
    confirming.run(async () => {
      const player = await preparedPlayer(id, settings);
      if (player !== undefined) await confirmInvitation({ type: "join", id }, settings, item, player);
    });
  }, [isAutomatic]);
  const isOpen = state === "open" && !hasStarted.value;
  const ticket = ready && isOpen ? ticketOf({ ...invitation, settings: ready.settings }) : undefined;
  const wanted = isVisible.value ? ticket : undefined;
  // A ticket for other players, or one that is no longer wanted, is withdrawn. The next effect then submits the new one.
  useEffect(() => seeking.cancel, [`${wanted?.players}`]);
  useEffect(() => {
    if (seeking.isBusy || !wanted || ready === undefined || ready !== readiness.value) return;
    if (!isPresent(ready, activeAt.current, Date.now())) return;
    // The move clock starts as soon as the last seat is taken.
    import("../TablePage").catch(() => undefined);
    const { player } = ready;
    const onStart = (table: string): void => {
      hasStarted.value = true;
      // The result card of a friend's game offers a rematch, even if this tab has joined a tournament before.
      joinedGame.value = undefined;
      expire();
      sendAction(player, { type: "start", id, table }, ready.settings).catch(() => undefined);
    };
    const onFailure = (error: unknown): void => {
      isExplained.value = error instanceof ServerError && FAILED_STARTS.includes(error.code);
      // One tap risks one wager, so only a free game is tried again without the user.
      if (!isExplained.value || wanted.stake !== "0") expire();
    };
    seeking.seek(wanted, ready.item, { player, onStart, onFailure });
  }, [`${wanted?.players}`, seeking.isBusy, ready]);
  return {
    isReady: ready !== undefined,
    isBusy: confirming.isBusy,
    // This page stays visible while the table's page loads, and must not offer to start the game again.
    hasStarted: hasStarted.value,
    stage: seeking.stage,
    problem: confirming.problem ?? (ready || isExplained.value ? undefined : seeking.problem),
    confirm,
  };
}
