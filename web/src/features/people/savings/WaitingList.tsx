import { Send } from "../../../account/Positions";
import { Section } from "../../../ui/parts";
import { ActionForm } from "../../../chain/useAction";
import { recoveryText } from "./Banner";
import type { SavingsProps } from "./forms";
import { scheduledTxTerms, scheduledTxText } from "./scheduledTxs";
import { moduleOf, type ScheduledTx } from "./savings";
import { note, notesOf } from "./watched";
import { t } from "../../../ui/language";

/**
 * Lists a savings account's scheduled transactions and pending recovery, each with the actions available to the user.
 */
export function WaitingList(props: SavingsProps) {
  const { site, address } = props.user;
  const { safe, key, owners, scheduledTxs, hasMore, votes } = props.savings;
  if (scheduledTxs.length + votes.length === 0 && !hasMore) return null;
  const isOwner = owners.includes(address);
  const shown = scheduledTxs.map(({ txId }) => txId);
  const isKnown = !hasMore && scheduledTxs.every(({ call, administers }) => call !== undefined && !administers);
  const cancelAll = {
    label: key === address ? t("Cancel all") : t("Cancel all payments"),
    call: moduleOf(site).call("cancelAll", [safe]),
    terms: { effect: scheduledTxs.map((each) => scheduledTxText(site, safe, each)).join(" · "), amount: null },
  };
  return (
    <Section title={t("Waiting")}>
      <ul class="positions">
        {votes.length > 0 && <Recovery {...props} />}
        {scheduledTxs.map((scheduledTx) => (
          <ScheduledTxRow key={scheduledTx.txId} {...props} scheduledTx={scheduledTx} />
        ))}
      </ul>
      {hasMore && <p class="problem">{t("There may be more pending transactions.")}</p>}
      {isOwner && (scheduledTxs.length > 0 || hasMore) && (
        <>
          <p>
            {t(
              "If the account holder did not schedule these transactions, their key was stolen. Cancel the payments now. The account holder and all recovery partners should then replace the key together.",
            )}
          </p>
          <Send action={cancelAll} />
          {isKnown && shown.some((txId) => !notesOf(address)[safe.toLowerCase()]?.includes(txId)) && (
            <ActionForm label={t("I recognize these payments")} action={async () => note(address, safe, shown)} />
          )}
        </>
      )}
    </Section>
  );
}

function ScheduledTxRow({
  user: { site, address },
  savings,
  scheduledTx,
}: SavingsProps & { readonly scheduledTx: ScheduledTx }) {
  const { safe, key, owners, now } = savings;
  const { txId, call, dueAt, administers } = scheduledTx;
  const module = moduleOf(site);
  const text = scheduledTxText(site, safe, scheduledTx);
  const terms = scheduledTxTerms(site, scheduledTx);
  const mayCancel = address === key || (owners.includes(address) && administers !== true);
  const cancel = {
    label: t("Cancel transaction {txId}", { txId }),
    call: module.call("cancel", [safe, txId]),
    terms: { effect: text, amount: null },
  };
  const run = call && {
    label: t("Execute transaction {txId}", { txId }),
    call: module.call("run", [safe, txId, { ...call, value: BigInt(call.value), tip: BigInt(call.tip) }]),
  };
  return (
    <li>
      <strong key={text}>{text}</strong>
      <p key={terms}>{terms}</p>
      <div class="row">
        {mayCancel && <Send action={cancel} look="plain" />}
        {run && dueAt <= now && (address === key || !administers) && (
          <Send
            action={{
              ...run,
              terms: { effect: scheduledTxText(site, safe, { ...scheduledTx, runs: 1 }), amount: null },
            }}
          />
        )}
      </div>
    </li>
  );
}

function Recovery({ user: { site, address }, savings }: SavingsProps) {
  const { safe, key, votes, readyAt, now } = savings;
  const module = moduleOf(site);
  return (
    <li>
      <strong>{recoveryText(savings)}</strong>
      {votes.map((vote) => (
        <p key={vote.partner + vote.newOwner}>{t("{partner} proposes {newOwner} as the new key.", vote)}</p>
      ))}
      {key === address && (
        <Send
          action={{ label: t("I still have my key"), call: module.call("checkIn", [safe]), terms: { amount: null } }}
        />
      )}
      {key !== address && readyAt !== 0 && readyAt <= now && (
        <Send
          action={{
            label: t("Complete recovery"),
            call: module.call("recover", [safe]),
            terms: { effect: recoveryText(savings), amount: null },
          }}
        />
      )}
    </li>
  );
}
