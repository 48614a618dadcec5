import { useSignal } from "@preact/signals";
import type { Roles } from "../../../../../protocol/api/indexerApi";
import type { IndexedComplaint } from "../../../../../protocol/apps/world/worldApi";
import { connectedAccount } from "../../../account/connectedAccount";
import { UserFacingError } from "../../../ui/userFacingError";
import { transact } from "../../../chain/transact";
import { useApi } from "../../../chain/queries";
import { SelectField } from "../../../ui/fields";
import { t } from "../../../ui/language";
import { Section } from "../../../ui/parts";
import { DAY_SECONDS, durationText, isSameAddress } from "../../../ui/text";
import { ActionForm } from "../../../chain/useAction";
import { FOR_EVER, filesOf } from "./arbitration";
import type { Arbitration } from "./parts";
import { accountText } from "../../../account/knownNames";
import { requireSubject } from "./subject";

type Ruling = readonly [caption: string, upheld: boolean, until: bigint];

/**
 * Lists the rulings that the arbiter can choose from. A block's duration is counted from `start`, the earliest time at
 * which a ruling is allowed, rather than from now. If the arbiter is a Safe, owners who sign on different days
 * therefore produce identical calldata.
 */
function rulingsFrom(start: bigint, isBlocked: boolean): Readonly<Record<string, Ruling>> {
  const block = (days: bigint): Ruling => {
    const seconds = days * DAY_SECONDS;
    return [t("Uphold: block for {time}", { time: durationText(seconds) }), true, start + seconds];
  };
  return {
    dismiss: [t("Dismiss: the fee goes to the treasury"), false, 0n],
    lift: [isBlocked ? t("Uphold: lift the block") : t("Uphold without a block"), true, 0n],
    quarter: block(90n),
    year: block(365n),
    ever: [t("Uphold: block permanently"), true, FOR_EVER],
  };
}

/**
 * Form with which the arbiter rules on a complaint. Other users see who the arbiter is, or a link to propose a ruling
 * if governance holds that role.
 */
export function RulingForm({ site, rules, complaint }: Arbitration & { readonly complaint: IndexedComplaint }) {
  const user = connectedAccount.value;
  const choice = useSignal("");
  const home = useApi<Roles[]>("/roles").value?.find(({ chainId }) => chainId === site.home.chainId);
  const arbiters = home?.roles.find(({ name }) => name === "ARBITER")?.members.map(({ account }) => account) ?? [];
  if (user === undefined || !arbiters.some((account) => isSameAddress(account, user.address))) {
    if (arbiters.some((account) => isSameAddress(site.contracts.StakeGovernor, account))) {
      return (
        <a href={`/govern/propose?action=Files.rule&complaint=${complaint.id}`}>
          {t("Governance rules on this complaint. Propose a ruling")}
        </a>
      );
    }
    const names = arbiters.map(accountText).join(", ");
    return names === "" ? null : <p class="muted">{t("To rule, sign in as the arbiter: {names}.", { names })}</p>;
  }
  const rulings = rulingsFrom(
    BigInt(complaint.opened.time + rules.responseSeconds),
    complaint.blockedUntil > rules.now,
  );
  const rule = async (): Promise<string> => {
    const ruling = rulings[choice.value];
    if (ruling === undefined) throw new UserFacingError("NO_RULING", t("Choose a ruling."));
    const [label, upheld, until] = ruling;
    await requireSubject(site, complaint);
    await transact(user, {
      label,
      call: filesOf(site).call("rule", [complaint.id, upheld, until]),
      terms: { amount: null },
    });
    return t("Your ruling was recorded.");
  };
  const options = Object.entries(rulings).map(([name, [caption]]) => [name, caption] as const);
  return (
    <Section title={t("Ruling")}>
      <ActionForm look="primary" label={t("Submit ruling")} action={rule}>
        <SelectField label={t("Your ruling")} value={choice} options={[["", t("Choose a ruling.")], ...options]} />
        <p class="muted">
          {t(
            "A block’s duration counts from the earliest ruling date. Upholding a complaint replaces any earlier block and refunds the fee.",
          )}
        </p>
      </ActionForm>
    </Section>
  );
}
