import { useSignal } from "@preact/signals";
import { ZeroAddress } from "ethers";
import type { ComponentChildren } from "preact";
import { useLocation } from "preact-iso/router";
import type { AccountProps } from "../../../account/AccountFrame";
import { CalendarButton, Send } from "../../../account/Positions";
import { UserFacingError } from "../../../ui/userFacingError";
import { payingTo } from "../../../chain/receiver";
import { balanceOf } from "../../../chain/spend";
import { requireFunds, transact } from "../../../chain/transact";
import { AccountField, useTypedAccount } from "../../../account/AccountField";
import { AmountField, DayField, SelectField, TextField } from "../../../ui/fields";
import { amountText, dayText } from "../../../ui/text";
import { readAmount } from "../../../ui/typedAmount";
import { ActionForm } from "../../../chain/useAction";
import { queryOf, stepsOf, type Change } from "./joint";
import { ONCE, callOf, goingAlone, paying, type Timing } from "./scheduledTxs";
import { DAY, RulesForm, durations } from "./RulesForm";
import { moduleOf, type Holding, type Savings } from "./savings";
import { requireKeys } from "./setUp";
import { t } from "../../../ui/language";
import { useSpendable } from "../../../account/spendable";
import { readQuantity, readTime } from "../../../ui/typedValues";

/**
 * How far ahead of the inactivity deadline the calendar reminder is set. After that deadline, recovery partners can
 * start replacing the key.
 */
const REMINDER_SECONDS = 3 * DAY;

export interface SavingsProps extends AccountProps {
  readonly savings: Savings;
}

export const Folded = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }) => (
  <details>
    <summary>{title}</summary>
    {children}
  </details>
);

/** Returns a function that validates a change and navigates to the link where all owners can sign it. */
function useProposal({ user, savings }: SavingsProps) {
  const { route } = useLocation();
  return async (change: Change): Promise<void> => {
    stepsOf(user.site, savings, change);
    route(`/wallet/savings/${savings.safe}?${queryOf(savings, change)}`);
    scrollTo(0, 0);
  };
}

/**
 * The forms for every action that an owner of a savings account can start. The deposit form is hidden until the user
 * has accepted the savings account.
 */
export function Forms({ isAccepted, ...props }: SavingsProps & { readonly isAccepted: boolean }) {
  const { site, address } = props.user;
  const { savings } = props;
  const propose = useProposal(props);
  const isKey = address === savings.key;
  return (
    <>
      {isKey && isAccepted && <PutIn {...props} />}
      {isKey && <Pay {...props} />}
      <Folded title={t("Partners and limits")}>
        <RulesForm key={`${savings.nonce}`} site={site} of={savings} label={t("Propose change")} submit={propose} />
      </Folded>
      <Stolen {...props} />
      {isKey ? <Alive {...props} /> : <Lost {...props} />}
      {isKey && savings.partners.length > 0 && (
        <Folded title={t("Remove all partners")}>
          <p>
            {t(
              "If a partner is unreachable or refuses to sign, you can remove all partners and then add new ones. This takes 30 days, and they cannot cancel it.",
            )}
          </p>
          <ActionForm
            label={t("Remove partners in 30 days")}
            action={async () => {
              for (const action of goingAlone(site, savings)) await transact(props.user, action);
            }}
          />
        </Folded>
      )}
    </>
  );
}

function useHolding({ holdings }: Savings) {
  const chosen = useSignal(ZeroAddress);
  const options = holdings.map(({ token }) => [token.address, token.symbol] as const);
  const holding = holdings.find(({ token }) => token.address === chosen.value) as Holding;
  return { ...holding, field: <SelectField label={t("Asset")} value={chosen} options={options} /> };
}

function PutIn({ user, savings }: SavingsProps) {
  const { token, field } = useHolding(savings);
  const typed = useSignal("");
  const { site, address } = user;
  const { held, max: all = 0n } = useSpendable(token) ?? {};
  const action = async (): Promise<string> => {
    const amount = readAmount(typed.value, token);
    const to = savings.safe;
    await requireFunds({ token, amount, held: await balanceOf(token, address) }, user.fund);
    const label = t("Deposit {amount}", { amount: amountText(amount, token) });
    const call = { ...callOf({ token, to, amount }), chainId: site.home.chainId };
    return (await transact(user, { label, call, terms: { pays: { ...token, amount }, to } })).label;
  };
  // Leave 0.01 of the native token with the main key, which pays the gas for all its savings transactions.
  const max = token.address === ZeroAddress ? all - 10n ** 16n : all;
  return (
    <Folded title={t("Deposit to savings")}>
      <ActionForm look="primary" clears={typed} label={t("Deposit")} action={action}>
        {field}
        <AmountField label={t("Amount to deposit")} value={typed} unit={token} held={held} max={max > 0n ? max : 0n} />
      </ActionForm>
    </Folded>
  );
}

function timingOf(day: string, every: string, times: string): Timing {
  const notBefore = day === "" ? 0 : readTime(day, "local");
  if (!(notBefore >= 0 && notBefore < 2 ** 33)) {
    throw new UserFacingError("BAD_DAY", t("Enter a date in this century."));
  }
  if (every === "") return { ...ONCE, notBefore };
  const runs = Number(readQuantity(times));
  if (runs < 1 || runs > 9_999) {
    throw new UserFacingError("BAD_RUNS", t("Enter a number of payments from 1 to 9999."));
  }
  return { notBefore, everySeconds: Number(every), runs };
}

function Pay(props: SavingsProps) {
  const { user, savings } = props;
  const propose = useProposal(props);
  const { token, amount: held, field } = useHolding(savings);
  const receiver = useTypedAccount(user.site, user.address);
  const typed = useSignal("");
  const day = useSignal("");
  const every = useSignal("");
  const times = useSignal("12");
  const action = async (): Promise<string> => {
    const account = await receiver.resolve();
    const amount = readAmount(typed.value, token);
    const timing = timingOf(day.value, every.value, times.value);
    const payment = await paying(user.site, savings, { token, to: account.address, amount }, timing);
    return (await transact(payingTo(user, account), payment)).label;
  };
  const together = async (): Promise<void> =>
    propose({ payment: { token, amount: readAmount(typed.value, token), to: (await receiver.resolve()).address } });
  const repeats = [["", t("Never")] as const, ...durations([DAY, 7 * DAY, 30 * DAY])];
  return (
    <Folded title={t("Pay or withdraw")}>
      <ActionForm look="primary" clears={typed} label={t("Pay from savings")} action={action}>
        {field}
        <AccountField label={t("Recipient")} of={receiver} placeholder={t("Your own account")} />
        <AmountField label={t("Amount to pay")} value={typed} unit={token} held={held} />
        <div class="pair">
          <DayField label={t("Earliest date")} value={day} />
          <SelectField label={t("Repeat every")} value={every} options={repeats} />
        </div>
        {every.value !== "" && <TextField label={t("Number of payments")} value={times} />}
      </ActionForm>
      <ActionForm look="plain" label={t("Pay now with all owners’ signatures")} action={together} />
    </Folded>
  );
}

/** Returns an input field for a new main key, and a function that resolves the input to a validated address. */
function useNewKey({ user: { site } }: SavingsProps, label: string) {
  const typed = useTypedAccount(site);
  const resolve = async (): Promise<string> => {
    const { address } = await typed.resolve();
    await requireKeys(site, [address]);
    return address;
  };
  return [<AccountField label={label} of={typed} />, resolve] as const;
}

function Stolen(props: SavingsProps) {
  const [field, newKey] = useNewKey(props, t("New key"));
  const propose = useProposal(props);
  return (
    <Folded title={t("Replace a stolen key")}>
      <p>
        {t(
          "The account holder creates a new account on a clean device. The old key and all partners sign, and anyone can pay the gas. This cancels all pending transactions.",
        )}
      </p>
      <ActionForm look="primary" label={t("Replace key")} action={async () => propose({ key: await newKey() })}>
        {field}
      </ActionForm>
    </Folded>
  );
}

function Alive({ user: { site }, savings: { safe, activeAt, idleSeconds, now } }: SavingsProps) {
  const times = { from: BigInt(now), until: BigInt(Math.max(now, activeAt + idleSeconds - REMINDER_SECONDS)) };
  return (
    <Folded title={t("Activity check-in")}>
      <p>
        {t(
          "If you do not use this savings account or check in before {day}, all partners together can replace your key after seven days’ notice.",
          {
            day: dayText(activeAt + idleSeconds),
          },
        )}
      </p>
      <div class="row">
        <Send
          action={{ label: t("Check in"), call: moduleOf(site).call("checkIn", [safe]), terms: { amount: null } }}
        />
        <CalendarButton
          name="savings"
          id={`${safe}-${activeAt}`}
          text={t("Check in to your savings account")}
          times={times}
        />
      </div>
    </Folded>
  );
}

function Lost(props: SavingsProps) {
  const { user, savings } = props;
  const [field, newKey] = useNewKey(props, t("Account holder’s new address"));
  const { safe, activeAt, idleSeconds, now, votes } = savings;
  const naming = (newOwner: string) => moduleOf(user.site).call("voteForRecovery", [safe, newOwner]);
  const action = async (): Promise<string> => {
    const newOwner = await newKey();
    const label = t("Propose new key");
    const effect = t("{partner} proposes {newOwner} as the new key.", { partner: user.address, newOwner });
    return (await transact(user, { label, call: naming(newOwner), terms: { effect, amount: null } })).label;
  };
  return (
    <Folded title={t("Recover a lost key")}>
      <p>
        {t(
          "From {day}, the partners can propose a new key. If they all agree, it can take over seven days later, unless the old key is used first.",
          {
            day: dayText(activeAt + idleSeconds),
          },
        )}
      </p>
      {now >= activeAt + idleSeconds && (
        <ActionForm look="primary" label={t("Propose new key")} action={action}>
          {field}
        </ActionForm>
      )}
      {votes.some(({ partner }) => partner === user.address) && (
        <Send
          action={{ label: t("Withdraw my vote"), call: naming(ZeroAddress), terms: { amount: null } }}
          look="plain"
        />
      )}
    </Folded>
  );
}
