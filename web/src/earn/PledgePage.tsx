import { useSignal } from "@preact/signals";
import { delegation } from "./delegations";
import { HolderError } from "../chain/holderError";
import { readPledges, type PledgeView } from "./pledgeView";
import { BPS, cosPledge, dailyPaid, dailyReward, type Pool, type Stake, type Term } from "./pools";
import { coinOf, type Site } from "../chain/site";
import { spend } from "../chain/spend";
import { amountText, dayText, durationText, figure, parseAmount, percentText, shortHex } from "../ui/text";
import { readyNetwork } from "../shell/networkState";
import { coinSymbol } from "../shell/server";
import { ActionForm } from "../ui/useAction";
import { SelectField, Terms, TextField, ifValid } from "../ui/fields";
import { HolderFrame, connected, type HolderProps } from "../account/wallets/HolderFrame";
import { Positions, Send } from "../account/wallets/Positions";
import { Age, useReading } from "../ui/useReading";

type ViewProps = HolderProps & { readonly view: PledgeView };

export function PledgePage() {
  return (
    <HolderFrame
      title="Pledge"
      lead={`Lock ${coinSymbol(readyNetwork())} or COS for a time. It earns COS, and a share of what the games earn.`}
      Content={Pledges}
    />
  );
}

function Pledges({ site, holder }: HolderProps) {
  const reading = useReading(() => readPledges(site, holder?.address));
  const view = reading.value;
  const age = <Age of={reading} source={site.home.name} />;
  if (view === undefined) return age;
  const { rows, isComplete } = view.positions;
  const update = view.nodePool.update ?? view.cos.pool.update;
  return (
    <>
      {age}
      {update && (
        <section class="note">
          <p>Many positions have ended. Somebody has to update their pool before it takes pledges and pays rewards.</p>
          <Send holder={holder} action={update} />
        </section>
      )}
      {holder && (
        <section>
          <h2>Yours</h2>
          {!isComplete && (
            <p class="note">The index does not answer in full, so older positions may be missing here.</p>
          )}
          {isComplete && rows.length === 0 && <p class="muted">You have nothing locked, and nothing to claim.</p>}
          <Positions holder={holder} rows={rows} now={view.now} />
        </section>
      )}
      <div class="panels">
        {view.nodes.map(({ name, stake, places, placesLeft, obstacle, action }) => (
          <section key={name} class="panel" aria-label={name}>
            <h2>{name}</h2>
            <p class="price">{amountText(stake.amount, coinOf(site.home))}</p>
            <Rate
              site={site}
              pool={view.nodePool}
              stake={stake}
              more={{ "Places left": `${placesLeft} of ${places}` }}
            />
            <p class="muted">You cannot leave early. The reward is paid at the end.</p>
            {obstacle === undefined ? <Send holder={holder} action={action} /> : <p class="note">{obstacle}</p>}
          </section>
        ))}
        <CosForm site={site} holder={holder} view={view} />
        <DelegationForm site={site} holder={holder} view={view} />
      </div>
    </>
  );
}

interface RateProps {
  readonly site: Site;
  readonly pool: Pool;
  readonly stake: Stake;
  readonly more: Readonly<Record<string, string>>;
}

function Rate({ site: { cos }, pool, stake, more }: RateProps) {
  const reward = amountText(dailyReward(pool, stake), cos);
  const limit =
    "floorWeight" in pool.cap
      ? `Below a weight of ${figure(pool.cap.floorWeight, cos)} the pool pays only that part of its funds.`
      : `The pool pays at most ${percentText(pool.cap.yearlyBps)} a year of the COS that is locked in it.`;
  const funded = pool.now < pool.fundedUntil ? `until ${dayText(pool.fundedUntil)}` : "not at present";
  return (
    <>
      <Terms of={{ ...more, "Earns now": `${reward} a day`, "Rewards are funded": funded }} />
      <details class="formula">
        <summary>How this is computed</summary>
        <p key={`${reward} ${stake.weight}`}>
          The pool’s {amountText(dailyPaid(pool, stake), cos)} a day × your weight {figure(stake.weight, cos)} ÷ all
          weights {figure(pool.weight + stake.weight, cos)} = {reward}. {limit} Weights are as of the pool’s last
          transaction. The rate can fall when others pledge, and ends with the funding.
        </p>
      </details>
    </>
  );
}

const heldText = ({ cos }: Site, { cosHeld }: PledgeView): string =>
  cosHeld === undefined ? "" : `You have ${amountText(cosHeld, cos)}`;

function CosForm({ site, holder, view }: ViewProps) {
  const { terms, pool, minimum, cooldownSeconds } = view.cos;
  const [typed, chosen] = [useSignal(""), useSignal("0")];
  const term = terms[Number(chosen.value)] as Term;
  const pledge = () => cosPledge(site, view.cos, term, parseAmount(typed.value, site.cos));
  const { amount = minimum, label = "Lock COS" } = ifValid(pledge) ?? {};
  const weight = (amount * term.multiplierBps) / BPS;
  const options = terms.map(({ index, seconds, multiplierBps }) => {
    const length = seconds === 0n ? "Until I leave" : durationText(seconds);
    return [`${index}`, `${length}: weight × ${Number(multiplierBps) / Number(BPS)}`] as const;
  });
  const action = async (): Promise<string> => (await spend(connected(holder), pledge())).label;
  return (
    <section class="panel">
      <h2>Pledge COS</h2>
      <ActionForm look="primary" amount={typed} label={label} action={action}>
        <TextField isAmount label="COS to lock" value={typed} placeholder={heldText(site, view)} />
        <SelectField label="Term" value={chosen} options={options} />
        <Rate
          site={site}
          pool={pool}
          stake={{ weight, amount }}
          more={{ [`Weight of ${amountText(amount, site.cos)}`]: figure(weight, site.cos) }}
        />
        <p class="muted">
          {term.seconds === 0n ? `After leaving you wait ${durationText(cooldownSeconds)}.` : "You cannot leave early."}{" "}
          The reward is paid at the end.
        </p>
      </ActionForm>
    </section>
  );
}

function DelegationForm({ site, holder, view }: ViewProps) {
  const open = view.delegation.validators.filter(({ closed }) => !closed);
  const [typed, chosen] = [useSignal(""), useSignal("")];
  const validator = open.find(({ address }) => address === chosen.value);
  const spending = () => {
    if (validator === undefined) throw new HolderError("NO_VALIDATOR", "Choose a validator.");
    return delegation(site, validator.address, parseAmount(typed.value, site.cos));
  };
  const action = async (): Promise<string> => (await spend(connected(holder), spending())).label;
  const options = open.map(
    ({ address, commissionBps }) => [address, `${shortHex(address)}: takes ${percentText(commissionBps)}`] as const,
  );
  return (
    <section class="panel">
      <h2>Delegate COS</h2>
      <ActionForm look="primary" amount={typed} label={ifValid(spending)?.label ?? "Delegate COS"} action={action}>
        <TextField isAmount label="COS to delegate" value={typed} placeholder={heldText(site, view)} />
        <SelectField label="Validator" value={chosen} options={[["", "Choose one"], ...options]} />
        {validator && (
          <Terms
            of={{
              Address: validator.address,
              Commission: `${percentText(validator.commissionBps)}, never above ${percentText(validator.maxCommissionBps)}`,
              Bond: amountText(validator.bond, site.cos),
              Seat: validator.hasSeat ? "has one" : "none: it earns nothing now",
              "Slashed so far": percentText(validator.slashedBps),
            }}
          />
        )}
        <p class="muted">
          All bonds together earn at most {percentText(view.delegation.yearlyBps)} a year. You share the validator’s
          rewards, and its risk: you lose 20 % if it signs something false, and 0.01 % if it stays away. Leaving takes{" "}
          {durationText(view.delegation.unbondingSeconds)}, in which that risk remains.
        </p>
      </ActionForm>
    </section>
  );
}
