import { useSignal, type Signal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import { checkCrossing, cross, crossingsOf, quote, routesOf, type Crossing, type Price, type Route } from "./crossing";
import { crossingSeconds } from "../../chain/events";
import { HolderError } from "../../chain/holderError";
import { parseReceiver } from "../../chain/receiver";
import { coinOf, type Site, type Token } from "../../chain/site";
import { balanceOf } from "../../chain/spend";
import { amountText, durationText, parseAmount } from "../../ui/text";
import type { Holder } from "../../chain/transact";
import { Lazy } from "../../shell/Lazy";
import { explain } from "../../shell/explain";
import { ActionForm } from "../../ui/useAction";
import { SelectField, Terms, TextField, ifValid } from "../../ui/fields";
import { HolderFrame, connected, type HolderProps } from "../../account/wallets/HolderFrame";
import { Positions } from "../../account/wallets/Positions";
import { Age, useReading } from "../../ui/useReading";

const CROSSINGS_MS = 3_000;

type Way = Route | { readonly token: Token; readonly isExit: boolean };

const layer2 = () => import("./Layer2Bridge");

export function BridgePage() {
  return <HolderFrame title="Bridge" lead="Send tokens to another chain, into layer 2, or back." Content={Bridge} />;
}

/** Returns all ways by their names. */
function waysOf(site: Site): ReadonlyMap<string, Way> {
  const ways = new Map<string, Way>();
  for (const { from, to } of routesOf(site))
    ways.set(`${from.symbol}: ${from.chain.name} → ${to.chain.name}`, { from, to });
  for (const token of site.tokens.filter(({ asset }) => asset !== undefined)) {
    ways.set(`${token.symbol}: ${site.home.name} → Layer 2`, { token, isExit: false });
    ways.set(`${token.symbol}: Layer 2 → ${site.home.name}`, { token, isExit: true });
  }
  return ways;
}

function Bridge({ site, holder }: HolderProps) {
  const ways = waysOf(site);
  const [chosen, typed] = [useSignal([...ways.keys()][0] as string), useSignal("")];
  const way = ways.get(chosen.value) as Way;
  return (
    <div class="two">
      <section class="panel" aria-label="Send">
        <SelectField
          label="What, and where to"
          value={chosen}
          options={[...ways.keys()].sort().map((name) => [name, name])}
        />
        {"from" in way ? (
          <CrossingForm key={chosen.value} site={site} holder={holder} route={way} typed={typed} />
        ) : (
          <Lazy
            key={chosen.value}
            load={async () => (await layer2()).Layer2Form}
            props={{ site, holder, typed, ...way }}
          />
        )}
      </section>
      {holder && (
        <section>
          <h2>Your transfers</h2>
          <Crossings holder={holder} />
          <Lazy load={async () => (await layer2()).Layer2Transit} props={{ holder }} />
        </section>
      )}
    </div>
  );
}

function CrossingForm({
  site,
  holder,
  route,
  typed,
}: HolderProps & { readonly route: Route; readonly typed: Signal<string> }) {
  const { from, to } = route;
  const go = useLocation().route;
  const receiver = useSignal("");
  const reading = useReading(() => Promise.all([quote(route), holder && balanceOf(from, holder.address)]));
  const [quoted, held] = reading.value ?? [];
  const seconds = useReading(() => crossingSeconds(site, from.chain.chainId, to.chain.chainId)).value;
  const crossing = (): Crossing => {
    const address = parseReceiver(site, receiver.value.trim() || connected(holder).address);
    if (quoted === undefined) throw new HolderError("NO_QUOTE", "The fee is not known yet. Try again in a moment.");
    return { ...route, receiver: address, amount: parseAmount(typed.value, from), ...quoted };
  };
  const valid = ifValid(crossing);
  const tried = useReading(
    async () => holder && valid && tryCrossing(holder.address, valid),
    `${valid?.receiver} ${valid?.amount} ${valid?.fee}`,
  ).value;
  const price = tried?.price ?? quoted;
  const action = async (): Promise<void> => {
    const id = await cross(connected(holder), { ...crossing(), ...price });
    if (location.pathname.startsWith("/bridge")) go(`/explorer/messages/${id}`);
  };
  return (
    <ActionForm
      look="primary"
      amount={typed}
      label={`Send ${valid ? amountText(valid.amount, from) : from.symbol} to ${to.chain.name}`}
      action={action}
    >
      <TextField
        isAmount
        label="Amount"
        value={typed}
        placeholder={held === undefined ? "" : `You have ${amountText(held, from)}`}
      />
      <TextField label="Receiver" value={receiver} placeholder="Your own address" />
      <Terms
        of={{
          "Fee, beside gas": price ? amountText(price.fee, coinOf(from.chain)) : "…",
          "Time today": seconds === undefined ? "not measured yet" : `about ${durationText(seconds)}`,
          "May cross now": quoted ? amountText(quoted.available, to) : "…",
        }}
      />
      {reading.hasFailed && <Age of={reading} source="One of the chains" />}
      <p class="verdict" role="status">
        <span key={tried?.verdict}>
          {tried?.verdict ?? "If the other chain refuses it, you reclaim the tokens here. The fee is spent."}
        </span>
      </p>
    </ActionForm>
  );
}

/** Tries a crossing on both chains. Returns the outcome in words, and the price at which it would arrive. */
async function tryCrossing(sender: string, crossing: Crossing): Promise<{ verdict: string; price?: Price }> {
  try {
    const price = await checkCrossing(sender, crossing);
    const more = price.gasLimit > crossing.gasLimit ? " This token needs more gas than most: the fee includes it." : "";
    return { verdict: `Tried on both chains: they accept it now.${more}`, price };
  } catch (error) {
    return { verdict: await explain(error) };
  }
}

function Crossings({ holder }: { readonly holder: Holder }) {
  const reading = useReading(() => crossingsOf(holder), "", CROSSINGS_MS);
  const { rows, isComplete } = reading.value ?? {};
  return (
    <>
      <Age of={reading} source="The bridge" />
      {isComplete && rows?.length === 0 && <p class="muted">You have sent nothing to another chain yet.</p>}
      <Positions holder={holder} rows={rows ?? []} />
      {isComplete === false && (
        <p class="note">
          Older transfers, and those from other browsers, may be missing:{" "}
          <a href={`/explorer/addresses/${holder.address}`}>see all</a>.
        </p>
      )}
    </>
  );
}
