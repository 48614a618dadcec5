import { useCachedQuery } from "../chain/queries";
import type { Token } from "../chain/site";
import { readSpendable, type Spendable } from "../chain/spendable";
import { t } from "../ui/language";
import { balanceText } from "../ui/text";
import { connectedAccount } from "./connectedAccount";

/**
 * Returns what the connected account can spend of a token, or undefined while that is unknown. Spread it into the
 * `AmountField` of every payment on a chain.
 */
export function useSpendable(token: Token): Spendable | undefined {
  const user = connectedAccount.value;
  const key = `spendable ${token.chain.chainId} ${token.address} ${user?.address}`;
  const read = async () => user && readSpendable(user.site, token, user.address);
  return useCachedQuery(key, read, { topics: [user?.address] }).value;
}

/** Shows what the connected account can spend, on a page with fixed prices. The line keeps its height while it loads. */
export function SpendableBalance({ token }: { readonly token: Token }) {
  const held = useSpendable(token)?.held;
  if (connectedAccount.value === undefined) return null;
  const amount = held === undefined ? "…" : balanceText(held, token);
  return (
    <p key={amount} class="muted">
      {t("Balance: {amount}", { amount })}
    </p>
  );
}
