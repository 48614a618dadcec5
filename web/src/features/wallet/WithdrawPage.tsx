import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { payingTo } from "../../chain/receiver";
import type { Token } from "../../chain/site";
import { AccountField, useTypedAccount } from "../../account/AccountField";
import { useCachedQuery } from "../../chain/queries";
import { AmountField, Terms } from "../../ui/fields";
import { Age } from "../../ui/parts";
import { amountText, ifValid } from "../../ui/text";
import { readAmount } from "../../ui/typedAmount";
import { ActionForm } from "../../chain/useAction";
import { withdraw, withdrawalTerms, forceWithdrawal, maxInstantWithdrawal } from "./withdrawals";
import { accountsOf, balancesIn, totalOf } from "../../chain/layer2";
import { t } from "../../ui/language";

export const WithdrawPage = () => <AccountFrame title={t("Withdraw")} back="/wallet" Content={Withdraw} />;

function Withdraw({ user }: AccountProps) {
  const token = user.site.tokens.find(({ asset }) => asset === 0);
  return <div class="column">{token && <WithdrawForm user={user} token={token} />}</div>;
}

/** Form for withdrawing from layer 2. */
export function WithdrawForm({ user, token }: AccountProps & { readonly token: Token }) {
  const { site, address } = user;
  const typed = useSignal("");
  const receiver = useTypedAccount(site, address);
  const { route } = useLocation();
  const read = () => Promise.all([accountsOf(site, address), maxInstantWithdrawal(site)]);
  const query = useCachedQuery(`withdraw ${address}`, read, { topics: [address] });
  const [accounts, max = 0n] = query.value ?? [];
  const amount = ifValid(() => readAmount(typed.value, token));
  const terms = accounts && amount !== undefined ? withdrawalTerms(site, token, [amount], max) : undefined;
  const what = amount === undefined ? token.symbol : amountText(amount, token);
  const label = t("Withdraw {what}", { what });
  const chain = site.home.name;
  const action = async (): Promise<string> => {
    const wanted = readAmount(typed.value, token);
    const to = await receiver.resolve();
    await withdraw(payingTo(user, to), token, wanted, to.address);
    if (location.pathname.startsWith("/wallet")) route("/wallet");
    return t("{what} is on its way", { what });
  };
  const force = async (): Promise<string> => {
    const to = await receiver.resolve();
    await forceWithdrawal(payingTo(user, to), token, to.address);
    return t("Withdrawal submitted");
  };
  return (
    <>
      <ActionForm look="primary" clears={typed} label={label} action={action}>
        <AmountField
          label={t("Amount")}
          value={typed}
          unit={token}
          held={accounts && totalOf(balancesIn(accounts, token.asset))}
        />
        <AccountField
          label={t("Recipient on {chain}", { chain })}
          of={receiver}
          placeholder={t("Exchange or wallet address")}
        />
        <Terms
          of={{
            [t("Amount received")]: terms?.arrives ?? "–",
            [t("Fee")]: terms?.fee ?? "–",
            [t("When")]: terms?.when ?? "–",
          }}
        />
        <Age of={query} source={t("Layer 2")} />
      </ActionForm>
      <details class="formula" open={query.failure !== undefined}>
        <summary>{t("If the game server blocks your withdrawal")}</summary>
        <p>
          {t(
            "A forced withdrawal goes through {chain}, so the game server cannot block it. It withdraws your entire balance as of the last posted batch. If you have several balances, it withdraws the largest.",
            { chain },
          )}
        </p>
        <ActionForm label={t("Force withdrawal")} action={force} />
      </details>
    </>
  );
}
