import type { Signal } from "@preact/signals";
import { timeOf } from "../../chain/chain";
import { HolderError } from "../../chain/holderError";
import { accountsOf, balancesIn, deposit, depositFee, inTransit, totalOf, withdraw } from "../layer2";
import { coinOf, type Token } from "../../chain/site";
import { balanceOf } from "../../chain/spend";
import { amountText, durationText, exactAmount, momentText, parseAmount } from "../../ui/text";
import type { Holder } from "../../chain/transact";
import { ActionForm } from "../../ui/useAction";
import { Terms, TextField, ifValid } from "../../ui/fields";
import { connected, type HolderProps } from "../../account/wallets/HolderFrame";
import { Positions } from "../../account/wallets/Positions";
import { Age, useReading } from "../../ui/useReading";

const POLL_MS = 3_000;

interface Layer2FormProps extends HolderProps {
  readonly token: Token;
  readonly isExit: boolean;
  readonly typed: Signal<string>;
}

/** The bridge's form for the ways into and out of layer 2. */
export function Layer2Form({ site, holder, token, isExit, typed }: Layer2FormProps) {
  const heldBy = async ({ address }: Holder): Promise<bigint> =>
    isExit ? totalOf(balancesIn(await accountsOf(site, address), token.asset)) : balanceOf(token, address);
  const reading = useReading(
    () => Promise.all([depositFee(site), timeOf(site.home), holder && heldBy(holder)]),
    "",
    POLL_MS,
  );
  const [fee, now, held] = reading.value ?? [];
  const what = ifValid(() => amountText(parseAmount(typed.value, token), token)) ?? token.symbol;
  const label = `Send ${what} to ${isExit ? site.home.name : "Layer 2"}`;
  const action = async (): Promise<string> => {
    const amount = parseAmount(typed.value, token);
    if (fee === undefined) throw new HolderError("NO_QUOTE", "The fee is not known yet. Try again in a moment.");
    await (isExit ? withdraw(connected(holder), token, amount) : deposit(connected(holder), token, amount, fee));
    return label;
  };
  const wait = BigInt(site.network.challengeSeconds);
  const terms = isExit
    ? { Fee: "only the gas of the claim", "Claim from": now === undefined ? "…" : `about ${momentText(now + wait)}` }
    : {
        "Fee, beside gas":
          fee === undefined ? "…" : `at most ${amountText(fee, coinOf(site.home))}; what is not needed returns`,
        "The way back takes": durationText(wait),
      };
  return (
    <ActionForm look="primary" amount={typed} label={label} action={action}>
      <TextField
        isAmount
        label="Amount"
        value={typed}
        placeholder={held === undefined ? "" : `You have ${amountText(held, token)}`}
      />
      {isExit && held !== undefined && (
        <button type="button" class="plain" onClick={() => (typed.value = exactAmount(held, token))}>
          All of it
        </button>
      )}
      <Terms of={terms} />
      {reading.hasFailed && <Age of={reading} source="Layer 2" />}
      {!isExit && token.asset !== 0 && (
        <p class="muted">This takes two transactions: you approve the amount, then you send it.</p>
      )}
    </ActionForm>
  );
}

/** Lists the deposits and exits that are on their way. */
export function Layer2Transit({ holder }: { readonly holder: Holder }) {
  const reading = useReading(() => Promise.all([inTransit(holder), timeOf(holder.site.home)]), "", POLL_MS);
  const [rows = [], now = 0n] = reading.value ?? [];
  return (
    <>
      <Age of={reading} source="Layer 2" />
      <Positions holder={holder} rows={rows} now={now} />
    </>
  );
}
