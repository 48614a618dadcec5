import { useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect } from "preact/hooks";
import { LAYER_2, isOpen, isPartial, type Entry, isNewRollback } from "../../chain/journal";
import type { ConnectedAccount } from "../../chain/transact";
import { readAgain } from "../../chain/queries";
import { t } from "../../ui/language";
import { running } from "../../chain/useAction";
import { PartialPayment, type SendRest } from "./PartialPayment";

const POLL_MS = 1_500;
/** A multisig proposal can be pending for days, so it is checked only once in this many polls. */
const POLLS_PER_PROPOSAL = 40;
/** Rollbacks are looked for once in this many polls. */
const POLLS_PER_ROLLBACK = 6;
/** Age at which a pending transaction is listed, even if the button that sent it is still waiting for it. */
const SLOW_MS = 20_000;

const ENTRY_STATES: Readonly<Partial<Record<Entry["state"], string>>> = {
  asked: t("your wallet has not confirmed whether it sent this. Check its activity."),
  sent: t("pending. If it takes too long, speed it up in your wallet."),
  proposed: t("waiting for your account’s owners to sign."),
  done: t("confirmed."),
  failed: t("failed. You paid only the gas fee."),
  rolledBack: t("the game server confirmed this, but then undid it. Check your balance before you send it again."),
  cancelled: t("cancelled in your wallet."),
  replaced: t("your wallet has since sent a transaction, which may be this one. Check your balances."),
};

function stateText(entry: Entry, { wallet }: ConnectedAccount): string | undefined {
  if (entry.state === "asked" && entry.signed === undefined && wallet.hasNoWindow) {
    return t("not signed yet, so nothing was sent.");
  }
  if (entry.signed !== undefined && entry.state === "replaced") {
    return t("no longer pending. Check your balance to see whether it went through.");
  }
  const isResent = entry.signed !== undefined && isOpen(entry);
  return isResent ? t("pending. This page keeps sending it, so do not send it again.") : ENTRY_STATES[entry.state];
}

const isUnfinished = (entry: Entry): boolean => isOpen(entry) || isPartial(entry) || isNewRollback(entry);

interface UnfinishedProps {
  readonly user: ConnectedAccount;
  readonly sendRest?: SendRest | undefined;
}

/**
 * Tracks the pending transactions and partly sent payments that no button is waiting for, such as those from a tab that
 * was closed, and shows their outcome. It also reports a confirmed transaction that was rolled back.
 */
export function Unfinished({ user, sendRest }: UnfinishedProps) {
  const { journal, site } = user;
  const shown = useSignal(journal.entries().filter(isUnfinished));
  const update = (): void => {
    const entries = journal.entries();
    const isLeft = (entry: Entry): boolean =>
      isUnfinished(entry) && (running.value === 0 || (isOpen(entry) && Date.now() > entry.at + SLOW_MS));
    // A confirmed part would look like the whole payment.
    const isMisleading = ({ state, partOf }: Entry): boolean =>
      state === "done" && entries.some(({ id }) => id === partOf);
    shown.value = entries.filter(
      (entry) =>
        !isMisleading(entry) && !entry.isDismissed && (isLeft(entry) || shown.value.some(({ id }) => id === entry.id)),
    );
  };
  // A transaction that an action leaves pending is listed before the action's progress sheet closes.
  useLayoutEffect(update, [running.value]);
  useEffect(() => {
    let polls = 0;
    const poll = async (): Promise<void> => {
      const count = polls++;
      const isProposalDue = count % POLLS_PER_PROPOSAL === 0;
      if (count % POLLS_PER_ROLLBACK === 0 && (await journal.findRollbacks(site))) void readAgain();
      for (const { id, state } of shown.value.filter(isOpen)) {
        if (state === "proposed" && !isProposalDue) continue;
        const entry = await journal.poll(site, id).catch(() => null);
        if (entry === undefined || (entry !== null && !isOpen(entry))) void readAgain();
      }
    };
    let isPolling = false;
    const finish = (): void => {
      isPolling = false;
      update();
    };
    const timer = setInterval(() => {
      if (!isPolling) void poll().then(finish, finish);
      isPolling = true;
    }, POLL_MS);
    return () => clearInterval(timer);
  }, [journal]);
  // The list keeps its height when a transaction is confirmed, so that the form below it stays in place.
  const keepHeight = (list: HTMLElement | null): void =>
    list?.style.setProperty("min-height", `${shown.value.length && list.offsetHeight}px`);
  const forget = (id: string): void => {
    journal.forget(id);
    update();
  };
  const dismiss = ({ id }: Entry): void => {
    const entry = journal.entries().find((each) => each.id === id);
    if (entry !== undefined) journal.put({ ...entry, isDismissed: true });
    update();
  };
  return (
    <div ref={keepHeight} class="unfinished" role="status">
      {shown.value.map((entry) =>
        isPartial(entry) ? (
          <PartialPayment
            key={entry.id}
            user={user}
            entry={entry}
            sendRest={sendRest}
            discard={() => forget(entry.id)}
          />
        ) : (
          <p key={entry.id + entry.state} class="note">
            {entry.label}: {stateText(entry, user)} {entry.chainId !== LAYER_2 && <code>{entry.hash}</code>}{" "}
            {isNewRollback(entry) && (
              <button class="plain" onClick={() => dismiss(entry)}>
                {t("Dismiss")}
              </button>
            )}
            {isOpen(entry) && (
              <button class="plain" onClick={() => forget(entry.id)}>
                {t("Stop waiting")}
              </button>
            )}
          </p>
        ),
      )}
    </div>
  );
}
