import { useSignal } from "@preact/signals";
import type { Page } from "../../../../../protocol/api/indexerApi";
import type { ComplaintResponse, IndexedComplaint } from "../../../../../protocol/apps/world/worldApi";
import { BLOCK_BYTES, fileAt } from "../../../../../protocol/files/cid";
import { requireAccount } from "../../../account/connectedAccount";
import { transact } from "../../../chain/transact";
import { NoSuchPage } from "../../../ui/NoSuchPage";
import { StatementField } from "../../../ui/StatementField";
import { Terms } from "../../../ui/fields";
import { rich, t } from "../../../ui/language";
import { ListState, NextPage, usePageQuery } from "../../../ui/lists";
import { Age, Empty, Pending, Section } from "../../../ui/parts";
import { amountText, momentText, exactText } from "../../../ui/text";
import { ActionForm } from "../../../chain/useAction";
import { FileLink } from "../files/FileLink";
import { blockText, filesOf, stageOf, statementOf, subjectName, useFiles, type Stage } from "./arbitration";
import { ComplaintsFrame, StageBadge, type Arbitration } from "./parts";
import { RulingForm } from "./RulingForm";
import { accountText } from "../../../account/knownNames";

type Props = Arbitration & { readonly complaint: IndexedComplaint };

/**
 * Page for one complaint. It shows the subject, the reason, the responses and the actions that are currently available.
 */
export const ComplaintPage = ({ id }: { readonly id: string }) =>
  /^[1-9]\d{0,14}$/.test(id) ? (
    <ComplaintsFrame title={t("Complaint {id}", { id })} back="/complaints">
      {(arbitration) => <Complaint key={id} {...arbitration} id={id} />}
    </ComplaintsFrame>
  ) : (
    <NoSuchPage />
  );

const MEANINGS: Readonly<Record<Stage, string>> = {
  responses: t("Anyone can respond. A complaint does not block anything until it is upheld."),
  ruling: t("The arbiter can now rule. Anyone can respond until then."),
  overdue: t("The ruling deadline has passed. Anyone can refund the fee to the complainant."),
  upheld: t("The arbiter upheld the complaint, and the fee was refunded."),
  dismissed: t("The arbiter dismissed the complaint. The fee went to the treasury."),
  expired: t("The complaint expired without a ruling, and the fee was refunded."),
};

function Complaint({ id, ...arbitration }: Arbitration & { readonly id: string }) {
  const { site, rules } = arbitration;
  const query = useFiles<IndexedComplaint>(site, `/complaints/${id}`);
  const { value: complaint, failure } = query;
  if (failure === "UNKNOWN") {
    return <Empty text={t("Complaint not found. A new complaint appears here automatically.")} />;
  }
  if (complaint === undefined) return <Pending of={query} />;
  const { opened, closed, plaintiff, reason } = complaint;
  const stage = stageOf(complaint, rules);
  const props = { ...arbitration, complaint };
  const dates = closed
    ? { [t("Closed on")]: momentText(closed.time) }
    : {
        [t("Earliest ruling")]: momentText(opened.time + rules.responseSeconds),
        [t("Ruling deadline")]: momentText(opened.time + rules.expirySeconds),
      };
  return (
    <>
      <Age of={query} />
      <p>
        <StageBadge stage={stage} /> {MEANINGS[stage]}
      </p>
      <Terms of={{ [t("Filed on")]: momentText(opened.time), ...dates, [t("Fee")]: amountText(rules.fee, site.cos) }} />
      {stage === "overdue" && <ExpireForm {...props} />}
      <Subject {...props} />
      <Section title={t("Reason for the complaint")}>
        <Statement account={plaintiff} time={opened.time} text={reason} />
      </Section>
      <Responses {...props} />
      {stage === "ruling" && <RulingForm {...props} />}
    </>
  );
}

function Subject({ complaint, rules }: Props) {
  const { subject, parcel, isCreation, blockedUntil } = complaint;
  // The contract stores only the digest. A CID also encodes whether the file fits in one block, so show both
  // candidates.
  const [small, large] = [1, BLOCK_BYTES + 1].map((size) => {
    const { cid } = fileAt(subject, size);
    return (
      <FileLink href={`/files/${cid}`} name={cid}>
        <code>{cid}</code>
      </FileLink>
    );
  });
  return (
    <Section title={subjectName(complaint)}>
      <p>
        {parcel && <a href={`/world?at=${parcel.x},${parcel.y}`}>{t("Visit parcel")}</a>}
        {isCreation && <a href={`/explorer/items/${BigInt(subject)}`}>{t("View creation")}</a>}
        {!parcel &&
          !isCreation &&
          rich("The file’s CID is {small} if its size is up to 1 MiB, and {large} otherwise.", { small, large })}
      </p>
      {blockedUntil > rules.now ? (
        <p class="note">
          {blockText(blockedUntil)} <a href={`/complaints?subject=${subject}`}>{t("Appeal")}</a>
        </p>
      ) : (
        <p>{t("It is not blocked.")}</p>
      )}
    </Section>
  );
}

const Statement = ({ account, time, text }: Pick<ComplaintResponse, "account" | "time" | "text">) => (
  <>
    <small class="muted">
      <a href={`/explorer/addresses/${account}`}>{accountText(account)}</a> · {momentText(time)}
    </small>
    <p class="statement" dir="auto" translate={false}>
      {text}
    </p>
  </>
);

function Responses({ site, rules, complaint: { id, closed } }: Props) {
  const page = useFiles<Page<ComplaintResponse>>(site, `/complaints/${id}/responses${usePageQuery()}`);
  const text = useSignal("");
  const label = t("Post response");
  const response = async (): Promise<string> => {
    const call = filesOf(site).call("respond", [id, statementOf(text.value, rules)]);
    await transact(await requireAccount(), { label, call, terms: { amount: null } });
    return t("Your response was posted.");
  };
  return (
    <Section title={t("Responses")}>
      <ListState of={page} />
      {page.value?.rows.map((each, at) => (
        <Statement key={at} {...each} />
      ))}
      <NextPage next={page.value?.next} />
      {closed === undefined && (
        <ActionForm label={label} action={response} clears={text}>
          <StatementField label={t("Your response")} value={text} />
        </ActionForm>
      )}
    </Section>
  );
}

function ExpireForm({ site, complaint, rules }: Props) {
  const label = t("Refund fee");
  const expireComplaint = async (): Promise<string> => {
    await transact(await requireAccount(), {
      label,
      call: filesOf(site).call("expireComplaint", [complaint.id]),
      terms: { arrives: exactText(rules.fee, site.cos), to: complaint.plaintiff },
    });
    return t("The fee was refunded.");
  };
  return <ActionForm look="primary" label={label} action={expireComplaint} />;
}
