import { signal, useSignal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { nativeTokenOf, type Site } from "../../../chain/site";
import { AccountField, useTypedAccount } from "../../../account/AccountField";
import { SelectField, TextField } from "../../../ui/fields";
import { exactAmount } from "../../../ui/text";
import { readAmountOrZero } from "../../../ui/typedAmount";
import { ActionForm } from "../../../chain/useAction";
import { exactDuration, type Change } from "./joint";
import type { Savings } from "./savings";
import { requireKeys } from "./setUp";
import { t } from "../../../ui/language";

export const DAY = 86_400;
const DELAYS = [0, 3_600, DAY, 3 * DAY, 7 * DAY, 30 * DAY];
const IDLE_TIMES = [90 * DAY, 180 * DAY, 365 * DAY];
/** Default daily spending limit of a new savings account: 0.1 of the native token. */
const ALLOWANCE = 10n ** 17n;

export const durations = (all: readonly number[]) =>
  [...new Set(all)].map((seconds) => [`${seconds}`, exactDuration(seconds)] as const);

interface RulesProps {
  readonly site: Site;
  /** The savings account being edited. Omitted when setting up a new one. */
  readonly of?: Savings;
  readonly label: string;
  readonly submit: (change: Change) => Promise<string | void>;
}

/** Form for a savings account's recovery partners, daily spending limits, payment delay and inactivity period. */
export function RulesForm({ site, of, label, submit }: RulesProps) {
  const { delaySeconds = DAY, idleSeconds = 365 * DAY } = of ?? {};
  const partners = [useTypedAccount(site), useTypedAccount(site), useTypedAccount(site)];
  const delay = useSignal(`${delaySeconds}`);
  const idle = useSignal(`${idleSeconds}`);
  const allowances = useMemo(() => {
    for (const [at, { text }] of partners.entries()) text.value = of?.partners[at] ?? "";
    const all = of?.holdings ?? [{ token: nativeTokenOf(site.home), perDay: ALLOWANCE }];
    return all.map(({ token, perDay }) => ({ token, typed: signal(exactAmount(perDay, token)) }));
  }, []);
  const filled = partners.filter(({ text }) => text.value.trim() !== "");
  const shown = partners.slice(0, partners.indexOf(filled.at(-1) as (typeof filled)[number]) + 2);
  const action = async (): Promise<string | void> => {
    const addresses = (await Promise.all(filled.map((each) => each.resolve()))).map(({ address }) => address);
    await requireKeys(site, addresses);
    return submit({
      partners: addresses,
      delaySeconds: Number(delay.value),
      idleSeconds: Number(idle.value),
      allowances: allowances.map(({ token, typed }) => ({ token, perDay: readAmountOrZero(typed.value, token) })),
    });
  };
  return (
    <ActionForm look="primary" label={label} action={action}>
      {shown.map((partner, at) => (
        <AccountField key={at} label={t("Recovery partner {number}", { number: at + 1 })} of={partner} />
      ))}
      {allowances.map(({ token: { symbol }, typed }) => (
        <TextField key={symbol} label={t("Daily limit in {symbol}", { symbol })} value={typed} />
      ))}
      <SelectField
        label={t("Delay for larger payments")}
        value={delay}
        options={durations([...DELAYS, delaySeconds])}
      />
      <SelectField
        label={t("Allow recovery after inactivity of")}
        value={idle}
        options={durations([...IDLE_TIMES, idleSeconds])}
      />
    </ActionForm>
  );
}
