import { useSignal } from "@preact/signals";
import type { ComponentType } from "preact";
import type { LockPeriod } from "../../../../sdk/staking/cosStakingClient";
import type { Revenue, Validators } from "../../../../protocol/api/indexerApi";
import { connectedAccount, requireAccount } from "../../account/connectedAccount";
import { SiteFrame } from "../../account/AccountFrame";
import { Positions, Send } from "../../account/Positions";
import { currentSite } from "../../chain/currentSite";
import { UserFacingError } from "../../ui/userFacingError";
import { nativeTokenOf, type Site } from "../../chain/site";
import { spend } from "../../chain/spend";
import { useApi } from "../../chain/queries";
import { AmountField, SelectField, Terms } from "../../ui/fields";
import { Age, Pending, Section, Tabs } from "../../ui/parts";
import { amountText, dayText, durationText, formatDecimal, ifValid, isSameAddress, percentText } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { delegation, type Validator } from "./delegations";
import { readStaking, type StakingView } from "./stakingView";
import { BPS, YEAR_SECONDS, cosStake, dailyPaid, dailyReward, type Pool, type Stake } from "./pools";
import { plural, t } from "../../ui/language";
import { AccountName } from "../../account/AccountName";
import { appLinks } from "../../chain/deployedApps";
import { SpendableBalance, useSpendable } from "../../account/spendable";
import { loadPositions, useNewestFirst } from "./usePositions";
import { useTypedAmount } from "./useTypedAmount";

const YEAR_DAYS = 365n;

interface ViewProps {
  readonly site: Site;
  readonly view: StakingView;
}

const pageOf = (Offer: ComponentType<ViewProps>) => () => (
  <SiteFrame title={t("Earn")}>
    <Tabs
      label={t("Earn")}
      of={{
        "/earn": t("Stake COS"),
        "/earn/nodes": t("Nodes"),
        "/earn/validators": t("Validators"),
        ...appLinks("earn"),
      }}
    />
    {currentSite.value && <Earn site={currentSite.value} Offer={Offer} />}
  </SiteFrame>
);

export const CosStakingPage = pageOf(CosForm);
export const NodesPage = pageOf(Nodes);
export const DelegatePage = pageOf(DelegationForm);

function Earn({ site, Offer }: { readonly site: Site; readonly Offer: ComponentType<ViewProps> }) {
  const address = connectedAccount.value?.address;
  const paging = useSignal({ address, page: 0 });
  const page = paging.value.address === address ? paging.value.page : 0;
  const read = async (isFull: boolean) => {
    const [offers, positions] = await Promise.all([
      readStaking(site, address),
      address === undefined ? undefined : loadPositions(site, address, { isFull, page }),
    ]);
    return { ...offers, ...positions, address };
  };
  const query = useNewestFirst(address, `staking ${page}`, read, true);
  const view = query.value;
  if (view === undefined) return <Pending of={query} source={site.home.name} />;
  const { rows = [], shown = [], pages = 0, isComplete } = view;
  const turn = (by: number) => (): void => {
    paging.value = { address, page: page + by };
  };
  const update = view.nodePool.update ?? view.cos.pool.update;
  return (
    <>
      <Age of={query} source={site.home.name} />
      {update && (
        <section class="note">
          <p>
            {t(
              "Many positions have expired. The pool must be updated before it accepts stakes or pays rewards. Anyone can update it.",
            )}
          </p>
          <Send action={update} />
        </section>
      )}
      <div class="two">
        <div>
          <Offer site={site} view={view} />
        </div>
        <div>
          {address !== undefined && view.address === address && (
            <Section title={t("Your positions")}>
              {!isComplete && (
                <p class="note">{t("The indexer’s data is incomplete, so older positions may be missing.")}</p>
              )}
              {isComplete && rows.length === 0 && (
                <p class="muted">{t("You have nothing staked and nothing to claim.")}</p>
              )}
              <Positions rows={shown} now={view.now} />
              {pages > 1 && (
                <div class="row">
                  <button class="plain" disabled={page === 0} onClick={turn(-1)}>
                    {t("Previous page")}
                  </button>
                  <span>{`${page + 1} / ${pages}`}</span>
                  <button class="plain" disabled={page + 1 >= pages} onClick={turn(1)}>
                    {t("Next page")}
                  </button>
                </div>
              )}
            </Section>
          )}
          <Totals site={site} view={view} />
        </div>
      </div>
    </>
  );
}

function Totals({ site, view }: ViewProps) {
  const revenue = useApi<Revenue[]>("/revenue").value?.flatMap(({ token, amount }) => {
    const unit = site.listedAt(token);
    return unit ? [amountText(BigInt(amount), unit)] : [];
  });
  const bonds = view.delegation.validators.reduce((sum, { bond }) => sum + bond, 0n);
  return (
    <Section title={t("Network totals")}>
      <Terms
        of={{
          [t("Staked in nodes")]: amountText(view.nodePool.locked, nativeTokenOf(site.home)),
          [t("COS staked")]: amountText(view.cos.pool.locked, site.cos),
          [t("Delegated to validators")]: amountText(bonds, site.cos),
          [t("Game revenue shared")]: revenue === undefined ? "…" : revenue.join(" · ") || t("None yet"),
        }}
      />
    </Section>
  );
}

/** Shows how a staking reward is calculated, and until when rewards are funded. */
function Formula({ site: { cos }, pool, stake }: { readonly site: Site; readonly pool: Pool; readonly stake: Stake }) {
  const reward = amountText(dailyReward(pool, stake), cos);
  const paid = amountText(dailyPaid(pool, stake), cos);
  const own = formatDecimal(stake.weight, cos);
  const all = formatDecimal(pool.weight + stake.weight, cos);
  const day = dayText(pool.fundedUntil);
  const limit = "floorWeight" in pool.cap ? formatDecimal(pool.cap.floorWeight, cos) : percentText(pool.cap.yearlyBps);
  return (
    <details class="formula">
      <summary>{t("How rewards are calculated")}</summary>
      <p key={`${reward} ${own}`}>
        {t("Pool rewards of {paid} per day × your weight {own} ÷ total weight {all} = {reward} per day.", {
          paid,
          own,
          all,
          reward,
        })}
      </p>
      <p>
        {"floorWeight" in pool.cap
          ? t("While the total weight is below {limit}, the pool pays proportionally less than its full rate.", {
              limit,
            })
          : t(
              "In total, the pool pays up to {limit} of all staked COS per year. Longer lock periods earn a larger share, so your APR can be higher. If you are the only staker, every lock period earns the same APR.",
              { limit },
            )}{" "}
        {pool.now < pool.fundedUntil
          ? t("Rewards are funded until {day}.", { day })
          : t("Rewards are not currently funded.")}
      </p>
      <p>{t("The rate changes as others stake. You also earn a share of game revenue.")}</p>
    </details>
  );
}

function Nodes({ site, view: { nodes, nodePool } }: ViewProps) {
  return nodes.map(({ name, stake, cap, remaining, obstacle, action }) => (
    <section key={name} class="panel" aria-label={name}>
      <h2>{name}</h2>
      <p class="price">{amountText(stake.amount, nativeTokenOf(site.home))}</p>
      <Terms
        of={{
          [t("Est. yearly reward")]: amountText(YEAR_DAYS * dailyReward(nodePool, stake), site.cos),
          [t("Nodes available")]: `${remaining} / ${cap}`,
        }}
      />
      <p>{t("No early withdrawal. Rewards are paid at the end.")}</p>
      {obstacle === undefined ? <Send action={action} /> : <p class="note">{obstacle}</p>}
      <SpendableBalance token={nativeTokenOf(site.home)} />
      <p class="muted">
        {t("A node is a stake that earns COS and a share of game revenue. There is no software to run.")}
      </p>
      <Formula site={site} pool={nodePool} stake={stake} />
    </section>
  ));
}

function CosForm({ site, view }: ViewProps) {
  const { terms, pool, minimum, cooldownSeconds } = view.cos;
  const typed = useTypedAmount(site.cos);
  const spendable = useSpendable(site.cos);
  const chosen = useSignal("0");
  const term = terms[Number(chosen.value)] as LockPeriod;
  const prepare = (wanted: bigint) => cosStake(site, view.cos, term, wanted);
  const valid = ifValid(() => (typed.amount === undefined ? undefined : prepare(typed.amount)));
  const amount = valid?.amount ?? minimum;
  const stakeOf = ({ multiplierBps }: LockPeriod): Stake => ({ amount, weight: (amount * multiplierBps) / BPS });
  const yearly = (each: LockPeriod): bigint => YEAR_DAYS * dailyReward(pool, stakeOf(each));
  const options = terms.map((each) => {
    const length = each.seconds === 0n ? t("Flexible") : durationText(each.seconds);
    const rate = percentText((BPS * yearly(each)) / amount);
    return [`${each.index}`, t("{length}: {rate} APR", { length, rate })] as const;
  });
  const action = async (): Promise<string> => (await spend(await requireAccount(), prepare(await typed.read()))).label;
  const wait = durationText(cooldownSeconds);
  return (
    <section class="panel" aria-label={t("Stake COS")}>
      <ActionForm look="primary" clears={typed.text} label={valid?.label ?? t("Stake COS")} action={action}>
        <AmountField label={t("COS to stake")} value={typed.text} unit={site.cos} {...spendable} />
        <SelectField label={t("Lock period")} value={chosen} options={options} />
        <Terms
          of={{
            [t("Current APR")]: percentText((BPS * yearly(term)) / amount),
            [term.seconds === 0n ? t("Est. yearly reward") : t("Est. total reward")]: valid
              ? amountText((yearly(term) * (term.seconds || YEAR_SECONDS)) / YEAR_SECONDS, site.cos)
              : "–",
          }}
        />
      </ActionForm>
      <p class="muted">
        {term.seconds === 0n
          ? t("Unstaking takes {wait}. Rewards are paid when the stake ends.", { wait })
          : t("No early withdrawal. Rewards are paid at the end.")}
      </p>
      <p class="muted">
        {t(
          "COS is this network’s token. You can earn it with a node or receive it from others. The minimum stake is {least}, and rates are shown for that amount until you enter one.",
          { least: amountText(minimum, site.cos) },
        )}
      </p>
      <Formula site={site} pool={pool} stake={stakeOf(term)} />
    </section>
  );
}

function DelegationForm({ site, view }: ViewProps) {
  const open = view.delegation.validators.filter(({ closed }) => !closed);
  const indexed = useApi<Validators>("/validators").value?.validators;
  const typed = useTypedAmount(site.cos);
  const spendable = useSpendable(site.cos);
  const chosen = useSignal("");
  const spending = (amount: bigint) => {
    if (!open.some(({ address }) => address === chosen.value)) {
      throw new UserFacingError("NO_VALIDATOR", t("Choose a validator."));
    }
    return delegation(site, chosen.value, amount);
  };
  const action = async (): Promise<string> => {
    const wanted = spending(await typed.read());
    return (await spend(await requireAccount(), wanted)).label;
  };
  const valid = ifValid(() => (typed.amount === undefined ? undefined : spending(typed.amount)));
  const wait = durationText(view.delegation.unbondingSeconds);
  return (
    <section class="panel" aria-label={t("Delegate COS")}>
      <ActionForm look="primary" clears={typed.text} label={valid?.label ?? t("Delegate COS")} action={action}>
        <small>
          {plural(
            open.length,
            "Choose a validator ({count} available)",
            "Choose from {count} validators, highest APR first",
          )}
        </small>
        <div class="choices" role="radiogroup" aria-label={t("Validator")}>
          {open
            .toSorted((a, b) => Number(b.yearlyBps - a.yearlyBps))
            .map((validator) => (
              <label key={validator.address}>
                <input
                  type="radio"
                  name="validator"
                  onChange={() => {
                    chosen.value = validator.address;
                  }}
                />
                <Candidate
                  site={site}
                  validator={validator}
                  indexed={indexed?.find(({ operator }) => isSameAddress(operator, validator.address))}
                />
              </label>
            ))}
        </div>
        <AmountField label={t("COS to delegate")} value={typed.text} unit={site.cos} {...spendable} />
        <Terms of={{ [t("Slashing risk")]: percentText(2_000) }} />
      </ActionForm>
      <p class="muted">
        {t(
          "You share the validator’s rewards and risks. You lose 20% if it signs invalid data, and 0.01% for downtime. Undelegating takes {wait}, and you can still be slashed during that time.",
          { wait },
        )}{" "}
        {t(
          "The APR is an estimate at today’s total delegation. It excludes a bonus of 4% of all rewards, which validators receive in turn.",
        )}
      </p>
    </section>
  );
}

interface CandidateProps {
  readonly site: Site;
  readonly validator: Validator;
  readonly indexed: Validators["validators"][number] | undefined;
}

function Candidate({ site, validator, indexed }: CandidateProps) {
  const { address, isActive, slashedBps } = validator;
  const [rate, commission, max] = [validator.yearlyBps, validator.commissionBps, validator.maxCommissionBps].map(
    percentText,
  );
  const bond = amountText(validator.bond, site.cos);
  const slashed = percentText(slashedBps);
  const { checked = 0, missed = 0, publicUrl = "" } = indexed ?? {};
  const uptime = percentText(Math.floor((Number(BPS) * (checked - missed)) / checked));
  const facts = [
    t("{commission} commission (max {most})", { commission, most: max }),
    t("{bond} bonded", { bond }),
    checked > 0 && t("{attendance} uptime", { attendance: uptime }),
    slashedBps > 0n && t("{slashed} slashed", { slashed }),
    ifValid(() => new URL(publicUrl).host),
  ];
  return (
    <>
      <AccountName address={address} />
      <strong>{isActive ? t("{rate} APR", { rate }) : t("Inactive")}</strong>
      <small>{facts.filter(Boolean).join(" · ")}</small>
    </>
  );
}
