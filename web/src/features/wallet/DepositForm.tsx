import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import type { AccountProps } from "../../account/AccountFrame";
import { UserFacingError } from "../../ui/userFacingError";
import { nativeTokenOf, type Token } from "../../chain/site";
import { balanceOf } from "../../chain/spend";
import { useCachedQuery } from "../../chain/queries";
import { AmountField, Terms } from "../../ui/fields";
import { Age } from "../../ui/parts";
import { amountText, amountTextUp, ifValid } from "../../ui/text";
import { readAmount } from "../../ui/typedAmount";
import { ActionForm } from "../../chain/useAction";
import { checkTokenDeposit, depositLimitText } from "../../chain/depositRoom";
import { depositFee } from "../../chain/layer2";
import { deposit } from "./deposit";
import { t } from "../../ui/language";

/** Amount of gas that the Max button reserves, to pay for this deposit and a few later transactions. */
const RESERVED_GAS = 1_000_000n;

interface DepositProps extends AccountProps {
  readonly token: Token;
  /** Owner of the layer 2 account that receives the deposit. Defaults to the connected account. */
  readonly receiver?: string;
}

/** Form for depositing to layer 2. */
export function DepositForm({ user, token, receiver = user.address }: DepositProps) {
  const { site, address } = user;
  const typed = useSignal("");
  const { route } = useLocation();
  const read = () =>
    Promise.all([
      depositFee(site),
      balanceOf(token, address),
      site.home.rpc("eth_gasPrice"),
      checkTokenDeposit(site, token, 1n),
    ]);
  const query = useCachedQuery(`deposit ${token.address} ${address}`, read, { topics: [address] });
  const [fee, held = undefined, gasPrice = "0", limit = undefined] = query.value ?? [];
  const reserved = token.asset === 0 ? (fee ?? 0n) + RESERVED_GAS * BigInt(gasPrice) : 0n;
  const amount = ifValid(() => amountText(readAmount(typed.value, token), token));
  const what = amount ?? token.symbol;
  const label = t("Deposit {what}", { what });
  const action = async (): Promise<string> => {
    if (fee === undefined) throw new UserFacingError("NO_QUOTE", t("The fee is still loading. Try again in a moment."));
    const wanted = readAmount(typed.value, token);
    if (token.asset === 0 && held !== undefined && wanted <= held && wanted + fee > held) {
      throw new UserFacingError(
        "TOO_LITTLE",
        t("Your balance does not cover this amount plus the fee. Select Max to deposit as much as possible."),
      );
    }
    // A deposit of the native token must not offer to pay for its own gas with a withdrawal.
    await deposit(token.asset === 0 ? { ...user, fund: undefined } : user, token, wanted, fee, receiver);
    if (location.pathname.startsWith("/wallet")) route("/wallet");
    return t("{what} is on its way", { what });
  };
  const available = held !== undefined && held > reserved ? held - reserved : 0n;
  const isLimited = limit !== undefined && (limit.error !== undefined || limit.room < available);
  const max = isLimited ? limit.room : available;
  return (
    <ActionForm look="primary" clears={typed} label={label} action={action}>
      {isLimited && <p class="note">{depositLimitText(limit, token)}</p>}
      <AmountField label={t("Amount")} value={typed} unit={token} held={held} max={max} />
      <Terms
        of={{
          [t("Amount received")]: amount ?? "–",
          [t("Max fee (excl. gas)")]: fee === undefined ? "…" : amountTextUp(fee, nativeTokenOf(site.home)),
        }}
      />
      <Age of={query} source={site.home.name} />
      {token.asset !== 0 && <p class="muted">{t("This takes two transactions: an approval, then the deposit.")}</p>}
    </ActionForm>
  );
}
