import { signal, useSignal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { RELEASE_SCHEDULE } from "../../../../protocol/abi/releaseSchedule";
import type { ProposalCall } from "../../../../protocol/apps/governance/proposal";
import { requireAccount } from "../../account/connectedAccount";
import { timeOf } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import { parseReceiver, inspectReceiver } from "../../chain/receiver";
import type { Site } from "../../chain/site";
import { StatementField } from "../../ui/StatementField";
import { SelectField, TextField } from "../../ui/fields";
import { t } from "../../ui/language";
import { Section } from "../../ui/parts";
import { ifValid, amountText } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { ACTIONS, actionNamed, type ActionName, callOf, sentenceOf, type Action } from "./actions";
import { FIELDS, parseFields } from "./fields";
import { governanceOf, pathOf, propose } from "./governor";
import { Calls, GovernFrame, type SiteProps } from "./parts";
import { requirePossible } from "./simulation";

/**
 * Maximum combined length of a proposal's title and description. It leaves room for the proposal's calls, even if the
 * text uses multi-byte characters.
 */
const MAX_CHARACTERS = 4_000;

/**
 * The action that the proposal form selects by default. The URL parameter `?action=Contract.function` selects another
 * one, and further parameters prefill that action's arguments.
 */
const GRANT: ActionName = "StakeGovernor.grant";
const SET_PHASE: ActionName = "ReleaseSchedule.setPhase";

export const ProposePage = () => <GovernFrame title={t("Create proposal")} back="/govern" Content={Composer} />;

/** Rejects a phase that alone exceeds the issuance budget. A smaller one may fit after other phases are lowered. */
async function requireWithinBudget(site: Site, amount: bigint): Promise<void> {
  const budget = await site.constant(site.contract("ReleaseSchedule", RELEASE_SCHEDULE), "BUDGET");
  if (amount <= budget) return;
  const message = t("A phase cannot release more than the whole budget of {budget}.", {
    budget: amountText(budget, site.cos),
  });
  throw new UserFacingError("BAD_VALUE", message);
}

/**
 * Returns the draft's calls with one more appended.
 * @throws UserFacingError if the governor is not authorized to make the call, if the proposal already contains it, or
 * if it can never succeed.
 */
async function withCall(
  site: Site,
  calls: readonly ProposalCall[],
  action: Action,
  values: readonly unknown[],
): Promise<readonly ProposalCall[]> {
  if (action.name === GRANT) await inspectReceiver(site, parseReceiver(site, `${values[0]}`, "token"));
  const call = ifValid(() => callOf(site, action, values));
  if (call === undefined) throw new UserFacingError("BAD_VALUE", t("A value is too large or has the wrong length."));
  if (!(await governanceOf(site).canCall(call))) {
    throw new UserFacingError("NOT_GOVERNED", t("The multisig still controls this, so a proposal cannot change it."));
  }
  if (calls.some(({ to, data }) => to + data === call.to + call.data)) {
    throw new UserFacingError("DUPLICATE_CALL", t("The proposal already contains this action."));
  }
  await requirePossible(site.server, [call]);
  if (action.name === SET_PHASE) await requireWithinBudget(site, values[1] as bigint);
  return [...calls, call];
}

function Composer({ site }: SiteProps) {
  const { query, route } = useLocation();
  const draft = useSignal<readonly ProposalCall[]>([]);
  const title = useSignal("");
  const reasons = useSignal("");
  const chosen = useSignal(actionNamed(query.action ?? "")?.name ?? GRANT);
  const action = actionNamed(chosen.value) as Action;
  const fields = useMemo(
    () =>
      action.fragment.inputs.map(({ name }) => {
        const [label, { options }] = FIELDS[name] as (typeof FIELDS)[string];
        const given =
          (action.name === query.action ? query[name] : undefined) ??
          (name === "token" ? site.cos.address : options?.()[0]?.[0]);
        return { name, label, options: options?.(), value: signal(given ?? "") };
      }),
    [action],
  );
  const add = async (): Promise<void> => {
    const values = await parseFields(site, Object.fromEntries(fields.map(({ name, value }) => [name, value.value])));
    draft.value = await withCall(site, draft.value, action, values);
  };
  const send = async (): Promise<void> => {
    const text = `${title.value.trim()}\n${reasons.value.trim()}`;
    if (title.value.trim() === "" || text.length > MAX_CHARACTERS) {
      throw new UserFacingError(
        "BAD_TEXT",
        t("Enter a title. The title and description can have up to {most} characters together.", {
          most: MAX_CHARACTERS,
        }),
      );
    }
    await requirePossible(site.server, draft.value);
    // Append the date, so that resubmitting a defeated proposal produces a different proposal ID.
    const day = new Date(1_000 * Number(await timeOf(site.home))).toISOString().slice(0, 10);
    route(pathOf(await propose(await requireAccount(), draft.value, `${text.trim()}\n${day}`)));
  };
  const calls = draft.value;
  const form = (
    <ActionForm look={calls.length > 0 ? undefined : "primary"} label={t("Add action")} action={add}>
      <SelectField
        label={t("Action")}
        value={chosen}
        options={ACTIONS.map((each) => [each.name, sentenceOf(site, each)])}
      />
      {fields.map(({ name, options, ...field }) =>
        options ? <SelectField key={name} {...field} options={options} /> : <TextField key={name} {...field} />,
      )}
    </ActionForm>
  );
  if (calls.length === 0) return form;
  return (
    <Section title={t("Proposal")}>
      <Calls site={site} calls={calls} isSimulated />
      <button
        class="plain"
        onClick={() => {
          draft.value = [];
        }}
      >
        {t("Start over")}
      </button>
      <details key={calls.length}>
        <summary>{t("Add another action")}</summary>
        {form}
      </details>
      <ActionForm look="primary" label={t("Propose")} action={send}>
        <TextField label={t("Title")} value={title} />
        <StatementField label={t("Proposal description")} value={reasons} />
      </ActionForm>
    </Section>
  );
}
