import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import type { Page } from "../../../../../protocol/api/indexerApi";
import type { IndexedComplaint } from "../../../../../protocol/apps/world/worldApi";
import { parseSubject } from "../../../../../protocol/apps/world/subject";
import { requireAccount } from "../../../account/connectedAccount";
import { UserFacingError } from "../../../ui/userFacingError";
import { spend } from "../../../chain/spend";
import { useCachedQuery } from "../../../chain/queries";
import { StatementField } from "../../../ui/StatementField";
import { Terms, TextField } from "../../../ui/fields";
import { t } from "../../../ui/language";
import { ListState, NextPage, usePageQuery } from "../../../ui/lists";
import { Row, Section } from "../../../ui/parts";
import { amountText, dayText, durationText } from "../../../ui/text";
import { ActionForm } from "../../../chain/useAction";
import { blockText, filesOf, stageOf, statementOf, subjectName, useFiles } from "./arbitration";
import { ComplaintsFrame, StageBadge, type Arbitration } from "./parts";
import { SpendableBalance } from "../../../account/spendable";
import { cleanText } from "../../../../../protocol/input/text";

/**
 * Page with the form for filing a complaint or an appeal, and the list of all complaints. The URL parameter `subject`
 * prefills the form.
 */
export function ComplaintsPage() {
  const { subject = "" } = useLocation().query;
  return (
    <ComplaintsFrame title={t("Complaints")}>
      {(arbitration) => (
        <>
          <p>
            {t(
              "Anyone can ask the arbiter to block a file, parcel or creation. File servers then delete it, and sites hide it. A ruling never takes away an item or a stake.",
            )}
          </p>
          <ComplaintForm key={subject} {...arbitration} given={subject} />
          <AllComplaints {...arbitration} />
        </>
      )}
    </ComplaintsFrame>
  );
}

function ComplaintForm({ site, rules, given }: Arbitration & { readonly given: string }) {
  const typed = useSignal(given);
  const reason = useSignal("");
  const subject = parseSubject(cleanText(typed.value));
  const { value: until = 0 } = useCachedQuery(
    `blocked ${subject}`,
    async () => (subject === undefined ? 0 : Number(await filesOf(site).read("blockedUntil", [subject]))),
    { topics: [site.contracts.Files] },
  );
  const isAppeal = until > rules.now;
  const fee = amountText(rules.fee, site.cos);
  const label = isAppeal ? t("Appeal for {fee}", { fee }) : t("File complaint for {fee}", { fee });
  const complain = async (): Promise<string> => {
    if (subject === undefined) {
      throw new UserFacingError("BAD_SUBJECT", t("Enter a file’s CID, or the item ID of a parcel or creation."));
    }
    const call = filesOf(site).call("complain", [subject, statementOf(reason.value, rules)]);
    await spend(await requireAccount(), { label, call, token: site.cos, amount: rules.fee });
    return t("Your complaint was filed.");
  };
  const from = durationText(rules.responseSeconds);
  const to = durationText(rules.expirySeconds);
  return (
    <Section title={isAppeal ? t("Appeal") : t("File a complaint")}>
      <ActionForm look="primary" label={label} action={complain} clears={reason}>
        <TextField label={t("File CID, or item ID of a parcel or creation")} value={typed} />
        {isAppeal && (
          <p class="note">
            {blockText(until)} {t("Explain why the block should be lifted.")}
          </p>
        )}
        <StatementField label={t("Your reason")} value={reason} />
        <SpendableBalance token={site.cos} />
        <Terms
          of={{
            [t("Ruling")]: t("{from} to {to} after filing", { from, to }),
            [t("If upheld")]: isAppeal
              ? t("the block is lifted or changed, and the fee is refunded")
              : t("the content is blocked, and the fee is refunded"),
            [t("If dismissed")]: t("the fee goes to the treasury"),
            [t("Without a ruling")]: t("the fee is refunded"),
          }}
        />
      </ActionForm>
    </Section>
  );
}

function AllComplaints({ site, rules }: Arbitration) {
  const page = useFiles<Page<IndexedComplaint>>(site, `/complaints${usePageQuery()}`);
  return (
    <Section title={t("All complaints")}>
      <ListState of={page} />
      <ul class="rows">
        {page.value?.rows.map((complaint) => (
          <Row
            key={complaint.id}
            title={<a href={`/complaints/${complaint.id}`}>{t("Complaint {id}", { id: complaint.id })}</a>}
            detail={`${subjectName(complaint)} · ${dayText(complaint.opened.time)}`}
          >
            <StageBadge stage={stageOf(complaint, rules)} />
          </Row>
        ))}
      </ul>
      <NextPage next={page.value?.next} />
    </Section>
  );
}
