import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import type { AccountProps } from "../../account/AccountFrame";
import { UserFacingError } from "../../ui/userFacingError";
import { nativeTokenOf, type Token } from "../../chain/site";
import { balanceOf } from "../../chain/spend";
import { useCachedQuery } from "../../chain/queries";
import { AmountField, Terms } from "../../ui/fields";
import { Age } from "../../ui/parts";
import { amountText, ifValid, parseAmount } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { deposit, depositFee } from "../../chain/layer2";
import { t } from "../../ui/language";

/** Gas that Max leaves behind: for this deposit, and for a few later transactions. */
const RESERVED_GAS = 1_000_000n;

interface DepositProps extends AccountProps {
  readonly token: Token;
  /** Owner of the account on layer 2. */
  readonly receiver?: string;
}

/** The way into layer 2. */
export function DepositForm({ user, token, receiver = user.address }: DepositProps) {
  const { site, address } = user;
  const [typed, { route }] = [useSignal(""), useLocation()];
  const read = () => Promise.all([depositFee(site), balanceOf(token, address), site.home.rpc("eth_gasPrice")]);
  const query = useCachedQuery(`deposit ${token.address} ${address}`, read, { topics: [address] });
  const [fee, held = undefined, gasPrice = "0"] = query.value ?? [];
  const reserved = token.asset === 0 ? (fee ?? 0n) + RESERVED_GAS * BigInt(gasPrice) : 0n;
  const amount = ifValid(() => amountText(parseAmount(typed.value, token), token));
  const what = amount ?? token.symbol;
  const label = t("Make {what} ready to play", { what });
  const action = async (): Promise<string> => {
    if (fee === undefined) throw new UserFacingError("NO_QUOTE", t("The fee is not known yet. Try again in a moment."));
    const wanted = parseAmount(typed.value, token);
    if (token.asset === 0 && held !== undefined && wanted <= held && wanted + fee > held)
      throw new UserFacingError("TOO_LITTLE", t("The fee comes on top. Press Max for all that is left beside it."));
    await deposit(user, token, wanted, fee, receiver);
    if (location.pathname.startsWith("/wallet")) route("/wallet");
    return t("{what} is on its way", { what });
  };
  const max = held !== undefined && held > reserved ? held - reserved : 0n;
  return (
    <ActionForm look="primary" clears={typed} label={label} action={action}>
      <AmountField label={t("Amount")} value={typed} unit={token} held={held} max={max} />
      <Terms
        of={{
          [t("Ready to play")]: amount ?? "–",
          [t("Fee beside gas, at most")]: fee === undefined ? "…" : amountText(fee, nativeTokenOf(site.home)),
        }}
      />
      <Age of={query} source={site.home.name} />
      {token.asset !== 0 && (
        <p class="muted">{t("This takes two transactions: you approve the amount, then you send it.")}</p>
      )}
    </ActionForm>
  );
}
