import { useSignal } from "@preact/signals";
import type { Belonging } from "./belongings";
import type { Chain } from "../chain/chain";
import { owedOn } from "./owed";
import { parseReceiver } from "../chain/receiver";
import { amountText, exactAmount, figure, parseAmount, shortHex } from "../ui/text";
import { requireFunds, type Holder } from "../chain/transact";
import { Lazy } from "../shell/Lazy";
import { ActionForm } from "../ui/useAction";
import { remembered } from "../account/remembered";
import { TextField, ifValid } from "../ui/fields";
import { History } from "./HistoryList";
import { HolderFrame, type HolderProps } from "../account/wallets/HolderFrame";
import { placesOf, type Place } from "./places";
import { Positions } from "../account/wallets/Positions";
import { Age, useReading } from "../ui/useReading";

const BALANCES_MS = 5_000;

export function WalletPage() {
  return <HolderFrame title="Wallet" lead="What you have on each chain and on layer 2." Content={Wallet} />;
}

function Wallet({ site, holder }: HolderProps) {
  return (
    <>
      {holder && (
        <>
          <div class="panels places">
            {placesOf(site).map((place) => (
              <Holdings key={place.name} holder={holder} place={place} />
            ))}
          </div>
          <section>
            <h2>Receive</h2>
            <p>
              Your address is the same in all these places, unless your wallet is a contract:{" "}
              <code>{holder.address}</code>
            </p>
            <ActionForm
              label="Copy my address"
              action={() => navigator.clipboard.writeText(holder.address).then(() => "Copied")}
            />
          </section>
          <section>
            <h2>Owed to you</h2>
            <p>
              Locked coins and their rewards are under <a href="/pledge">Pledge</a>, tokens on their way under{" "}
              <a href="/bridge">Bridge</a>.
            </p>
            {site.chains.map((chain) => (
              <Owed key={chain.chainId} holder={holder} chain={chain} />
            ))}
          </section>
          <History holder={holder} />
        </>
      )}
      {remembered.value && <Lazy load={async () => (await import("./GuestKey")).GuestKey} props={{ site, holder }} />}
    </>
  );
}

function Holdings({ holder, place }: { readonly holder: Holder; readonly place: Place }) {
  const reading = useReading(() => place.read(holder.address), "", BALANCES_MS);
  return (
    <section class="panel" aria-label={place.name}>
      <h2>{place.name}</h2>
      <Age of={reading} source={place.name} />
      {reading.value?.rows.map((each) => (
        <details key={each.key} class="belonging">
          <summary>
            <span translate={false}>
              <strong>{figure(each.amount, each)}</strong> {each.symbol}
            </span>{" "}
            <span class="opener">Send</span>
            {each.free < each.amount && <small>{figure(each.amount - each.free, each)} of it frozen or bound</small>}
          </summary>
          <SendForm holder={holder} belonging={each} />
        </details>
      ))}
      {reading.value?.isComplete === false && <p class="muted">You may have more here than can be listed now.</p>}
    </section>
  );
}

function SendForm({ holder, belonging }: { readonly holder: Holder; readonly belonging: Belonging }) {
  const [receiver, typed] = [useSignal(""), useSignal("")];
  const label = `Send ${ifValid(() => amountText(parseAmount(typed.value, belonging), belonging)) ?? belonging.symbol}`;
  const action = async (): Promise<string> => {
    const [to, amount] = [parseReceiver(holder.site, receiver.value), parseAmount(typed.value, belonging)];
    requireFunds(belonging.amount, amount, belonging, belonging.place);
    await belonging.send(holder, to, amount === belonging.free ? "all" : amount);
    return `${label} to ${shortHex(to)}`;
  };
  return (
    <ActionForm look="primary" amount={typed} label={label} action={action}>
      <TextField label={`Receiver on ${belonging.place}`} value={receiver} placeholder="0x…" />
      <TextField isAmount label="Amount" value={typed} />
      <p>
        <button type="button" class="plain" onClick={() => (typed.value = exactAmount(belonging.free, belonging))}>
          All of it{belonging.paysGas && ", less gas"}
        </button>
      </p>
    </ActionForm>
  );
}

function Owed({ holder, chain }: { readonly holder: Holder; readonly chain: Chain }) {
  const reading = useReading(() => owedOn(holder.site, chain, holder.address));
  return (
    <>
      <Age of={reading} source={chain.name} />
      {reading.value?.length === 0 && <p class="muted">No other coins or tokens wait on {chain.name}.</p>}
      <Positions holder={holder} rows={reading.value ?? []} />
    </>
  );
}
