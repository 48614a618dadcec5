import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { Table } from "../../../../../sdk/site/table/table";
import type { TableView } from "../../../../../sdk/site/table/tableView";
import { t } from "../../../ui/language";
import { showSheet } from "../../../ui/Sheet";

/**
 * Carries out a player's decision to resign. A table cannot take a resignation while another move is being sent, and
 * some rules allow it only at certain moments, so the decision is kept until it takes effect or the page says why not.
 * A reload forgets the decision.
 */
export function useResignation(table: Table | undefined, view: TableView | undefined) {
  const isWanted = useSignal(false);
  const hasFailed = useSignal(false);
  /** Rules that never accept a resignation get no button. Otherwise it stays, so that no tap on it is lost. */
  const isOffered = useRef(false);
  const { canResign = false, resignation, position, seat = -1, phase, isSending, isElsewhere } = view ?? {};
  isOffered.current ||= canResign;
  const isPlaying = phase === "playing";
  const isPending = isPlaying && (isWanted.value || (resignation === "queued" && isSending === true));
  const fail = (): void => {
    isWanted.value = false;
    hasFailed.value = true;
  };
  const send = async (): Promise<void> => {
    // After any other rejection, the table has changed, and its next view causes another attempt.
    if ((await table?.resign()) === "NOT_STORED") fail();
  };
  /** True once the table has queued this resignation. Until then, `done` can refer to an earlier one. */
  const isQueued = useRef(false);
  isQueued.current = isWanted.value && (isQueued.current || resignation === "queued");
  useEffect(() => {
    if (!isWanted.value || !isPlaying) return;
    if (isQueued.current && resignation === "done") isWanted.value = false;
    else if (isElsewhere) fail();
    else if (canResign) void send();
  }, [isWanted.value, view]);
  const confirm = (): void => {
    hasFailed.value = false;
    isWanted.value = true;
  };
  const hasResigned = isPlaying && resignation === "done" && !canResign && !isSending;
  const isLocked = isPending || hasResigned;
  const share = position?.shares?.[seat];
  const isLate = isWanted.value && share !== undefined && (resignation === undefined || share > 0);
  const statusText = (): string | undefined => {
    if (!isPending) return hasResigned ? t("You have resigned.") : undefined;
    if (canResign) return t("Sending your resignation…");
    if (!isSending) return t("You will resign as soon as the rules allow it.");
    return resignation === "queued" ? t("Sending your resignation…") : t("You will resign once your move is sent.");
  };
  return {
    /** True while the board must not move, because its move would take the resignation's place. */
    isDue: isWanted.value && canResign,
    /** What the resignation is waiting for, or that it has taken effect in a game that goes on. */
    status: statusText(),
    problem: hasFailed.value
      ? t("This browser could not send your resignation. Reload the page and try again.")
      : undefined,
    /** The explanation for the result card, if the game ended in another way. */
    note: isLate ? t("The game ended before your resignation took effect.") : undefined,
    button: isOffered.current && isPlaying && !isElsewhere && (
      <button aria-disabled={isLocked} onClick={() => isLocked || void askToResign().then(confirm, () => undefined)}>
        {t("Resign")}
      </button>
    ),
  };
}

/** The second click of a double click on Resign can land on the sheet's button, and does not count as a confirmation. */
const askToResign = (): Promise<void> =>
  showSheet(t("Resign"), (done) => (
    <div class="stack">
      <p>{t("You will lose this game and any wager.")}</p>
      <button class="primary" onClick={(event) => event.detail > 1 || done()}>
        {t("Yes, resign")}
      </button>
    </div>
  ));
