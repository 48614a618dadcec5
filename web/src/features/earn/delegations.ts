import { RELEASE_SCHEDULE } from "../../../../protocol/abi/releaseSchedule";
import { DelegationClient, type DelegationTerms, type ValidatorPool } from "../../../../sdk/staking/delegationClient";
import { callOn } from "../../chain/chain";
import { BPS, YEAR_SECONDS } from "./pools";
import { amountOf, gather, upTo, type Position } from "../../chain/position";
import type { Site } from "../../chain/site";
import type { Spending } from "../../chain/spend";
import { amountText, durationText, momentText, percentText, shortHex, exactText } from "../../ui/text";
import { t } from "../../ui/language";

/** Number of emission phases. It mirrors `PHASES` in `EmissionSchedule`. */
const PHASES = 7n;
/** The part of each period's rewards that goes to one validator in turn. It mirrors `PROPOSER_BPS` in `Delegation`. */
const PROPOSER_BPS = 400n;

export interface Validator extends ValidatorPool {
  /** True if the validator is in the active set. Only active validators earn rewards. */
  readonly isActive: boolean;
  /**
   * A delegator's annual reward rate after commission, in basis points, at the current reward rate and total
   * delegation. It leaves out the proposer's bonus, for which a small validator can wait for months.
   */
  readonly yearlyBps: bigint;
}

export interface DelegationOffer {
  readonly validators: readonly Validator[];
  readonly unbondingSeconds: bigint;
}

/**
 * Returns the reward rate for all delegations together, in COS wei per second. It is the sum of the stream that the
 * vault funds and the release schedule's current phase.
 */
async function rewardRate(site: Site, terms: Promise<DelegationTerms>, now: bigint): Promise<bigint> {
  const schedule = site.contract("ReleaseSchedule", RELEASE_SCHEDULE);
  const [{ rewardRate: rate, fundedUntil }, recipient, ...phases] = await Promise.all([
    terms,
    schedule.read("recipient"),
    ...upTo(PHASES).map((phase) => schedule.read("phaseOf", [phase])),
  ]);
  const [total = 0n, start = 0n, end = 1n] = phases.find(([, from, until]) => from <= now && now < until) ?? [];
  return (now < fundedUntil ? rate : 0n) + (recipient === site.contracts.Delegation ? total / (end - start) : 0n);
}

export async function delegationOffer(site: Site, now: bigint): Promise<DelegationOffer> {
  const client = site.client(DelegationClient);
  const terms = client.terms();
  const [pools, { unbondingSeconds, maxYearlyBps: maxBps }, rate] = await Promise.all([
    client.validators(),
    terms,
    rewardRate(site, terms, now),
  ]);
  const earning = pools.reduce((sum, { bond, isActive }) => (isActive ? sum + bond : sum), 0n);
  const streamed = (rate * YEAR_SECONDS * BPS) / (earning || 1n);
  const gross = streamed < maxBps ? streamed : maxBps;
  const validators = pools.map((pool) => ({
    ...pool,
    yearlyBps: pool.isActive ? (gross * (BPS - PROPOSER_BPS) * (BPS - pool.commissionBps)) / (BPS * BPS) : 0n,
  }));
  return { validators, unbondingSeconds };
}

export function delegation(site: Site, validator: string, amount: bigint): Spending {
  const client = site.client(DelegationClient);
  return {
    token: site.cos,
    amount,
    label: t("Delegate {amount}", { amount: amountText(amount, site.cos) }),
    verb: t("delegate"),
    terms: {
      to: validator,
      when: t(
        "Locked until you undelegate and the unbonding period ends. You lose 20% if the validator signs invalid data.",
      ),
    },
    call: callOn(site.home, client.prepareDelegate(validator, amount)),
    withPermit: (permit) => callOn(site.home, client.prepareDelegate(validator, amount, permit)),
  };
}

/** Returns an account's delegations, their rewards, and the amounts that are unbonding. */
export function delegationsOf(
  site: Site,
  offer: DelegationOffer,
  account: string,
  now: bigint,
): Promise<readonly Position[]> {
  const client = site.client(DelegationClient);
  const cos = (amount: bigint): string => amountText(amount, site.cos);
  return gather(offer.validators, async ({ address, isActive, yearlyBps, slashedBps }) => {
    const held = await client.delegation(address, account);
    const { shares, bond, reward, unbondings } = held;
    const slashed =
      slashedBps === 0n
        ? ""
        : `${t("This validator has been slashed by {percent} in total.", { percent: percentText(slashedBps) })} `;
    const leaving = unbondings.flatMap(({ id, amount, readyAt: until }): readonly Position[] => {
      if (amount === 0n) return [];
      const action = {
        label: t("Withdraw {amount}", { amount: cos(amount) }),
        call: callOn(site.home, client.prepareWithdraw(address, id, account)),
        terms: { arrives: exactText(amount, site.cos) },
      };
      const waiting = t("It can still be slashed. You can withdraw it on {time}.", { time: momentText(until) });
      return [
        {
          key: `unbonding-${address}-${id}`,
          account: address,
          title: t("{amount} unbonding from {address}", { amount: cos(amount), address: shortHex(address) }),
          state: slashed + (now < until ? waiting : t("Ready to withdraw.")),
          holds: amountOf(amount, site.cos),
          lock: { from: until - offer.unbondingSeconds, until },
          action: now < until ? undefined : action,
        },
      ];
    });
    if (shares === 0n && reward === 0n) return leaving;
    const earning = isActive
      ? t("Currently earning {percent} APR.", { percent: percentText(yearlyBps) })
      : t("Not earning, because the validator is not in the active set.");
    const label = t("Undelegate (wait {duration})", { duration: durationText(offer.unbondingSeconds) });
    const terms = {
      effect: t("Undelegates everything from {address}.", { address }),
      amount: exactText(bond, site.cos),
      when: t("You can withdraw it on {time}.", { time: momentText(now + offer.unbondingSeconds) }),
    };
    const bonded: Position = {
      key: `bond-${address}`,
      account: address,
      title:
        shares === 0n
          ? t("Reward from validator {address}", { address: shortHex(address) })
          : t("{amount} delegated to {address}", { amount: cos(bond), address: shortHex(address) }),
      state: shares === 0n ? t("Earned before you undelegated.") : slashed + earning,
      holds: amountOf(bond, site.cos),
      action:
        reward === 0n
          ? undefined
          : {
              label: t("Claim {amount}", { amount: cos(reward) }),
              call: callOn(site.home, client.prepareClaim(address, account)),
              terms: { arrives: exactText(reward, site.cos) },
            },
      option:
        shares === 0n ? undefined : { label, call: callOn(site.home, await client.prepareUndelegate(held)), terms },
    };
    return [bonded, ...leaving];
  });
}
