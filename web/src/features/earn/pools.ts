import { COS_STAKING, type COSStakingAbi } from "../../../../protocol/abi/cosStaking";
import { COS_TOKEN } from "../../../../protocol/abi/cosToken";
import { NODE_STAKING, type NodeStakingAbi } from "../../../../protocol/abi/nodeStaking";
import type { Contract } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import { upTo } from "../../chain/position";
import { nativeTokenOf, type Site } from "../../chain/site";
import type { Spending } from "../../chain/spend";
import { DAY_SECONDS, amountText, dayText, durationText } from "../../ui/text";
import type { Action } from "../../chain/transact";
import { t } from "../../ui/language";

export const BPS = 10_000n;
/** Names by `NodeKind`. */
export const NODE_NAMES = [t("Cellular node"), t("Core node")] as const;
/** `StakePool.MAX_STEPS`. */
const MAX_STEPS = 100;
export const YEAR_SECONDS = 365n * DAY_SECONDS;

/** The limit of what a pool pays: nodes share as if `floorWeight` were there; pledges get a yearly rate on `earning`. */
export type Cap = { readonly floorWeight: bigint } | { readonly yearlyBps: bigint; readonly earning: bigint };

/** A new position: its weight, and the wei that it locks. */
export interface Stake {
  readonly weight: bigint;
  readonly amount: bigint;
}

/** The functions that both staking contracts have. */
export type PoolAbi = NodeStakingAbi | COSStakingAbi;

export const nodeStakingOf = (site: Site) => site.contract("NodeStaking", NODE_STAKING);
export const cosStakingOf = (site: Site) => site.contract("COSStaking", COS_STAKING, COS_TOKEN);

/** A pool's stream of rewards as of its last sync, read at second `now`. */
export interface Pool {
  readonly kind: "node" | "cos";
  readonly contract: Contract<PoolAbi>;
  readonly now: bigint;
  /** Wei of COS per second, until `fundedUntil`. */
  readonly rate: bigint;
  /** Part of `rate` that the present positions share. */
  readonly paidRate: bigint;
  readonly cap: Cap;
  readonly fundedUntil: bigint;
  readonly weight: bigint;
  /** Wei of the coin, or of COS, in all positions. */
  readonly locked: bigint;
  readonly syncedAt: bigint;
  /** Set if so many positions have ended that pledges and claims need this first. */
  readonly update: Action | undefined;
}

export async function readPool(site: Site, kind: Pool["kind"], now: bigint): Promise<Pool> {
  const contract = (kind === "node" ? nodeStakingOf(site) : cosStakingOf(site)) as Contract<PoolAbi>;
  const [rate, paidRate, cap, fundedUntil, weight, locked, syncedAt, isCurrent] = await Promise.all([
    contract.read("rewardRate"),
    contract.read("paidRate"),
    readCap(site, kind),
    contract.read("emissionEnd"),
    contract.read("totalWeight"),
    kind === "node" ? nodeStakingOf(site).read("totalPrincipal") : cosStakingOf(site).read("totalStaked"),
    contract.read("syncedAt"),
    contract.read("poke", [MAX_STEPS]),
  ]);
  const update = isCurrent ? undefined : { label: t("Update the pool"), call: contract.call("poke", [MAX_STEPS]) };
  return { kind, contract, now, rate, paidRate, cap, fundedUntil, weight, locked, syncedAt, update };
}

async function readCap(site: Site, kind: Pool["kind"]): Promise<Cap> {
  if (kind === "node") return { floorWeight: await site.constant(nodeStakingOf(site), "FLOOR_WEIGHT") };
  const contract = cosStakingOf(site);
  const [yearlyBps, earning] = await Promise.all([
    site.constant(contract, "MAX_YEARLY_BPS"),
    contract.read("totalEarning"),
  ]);
  return { yearlyBps, earning };
}

/** Returns the COS that the whole pool would pay a day with a new position, as the contract's `paidRate` does. */
export function dailyPaid({ now, fundedUntil, rate, cap, weight }: Pool, stake: Stake): bigint {
  if (now >= fundedUntil) return 0n;
  if ("floorWeight" in cap) {
    const total = weight + stake.weight;
    return (total < cap.floorWeight ? (rate * total) / cap.floorWeight : rate) * DAY_SECONDS;
  }
  const max = ((cap.earning + stake.amount) * cap.yearlyBps) / (BPS * YEAR_SECONDS);
  return (max < rate ? max : rate) * DAY_SECONDS;
}

/** Returns the COS that a new position would earn a day while no other one begins or ends. */
export const dailyReward = (pool: Pool, stake: Stake): bigint =>
  (dailyPaid(pool, stake) * stake.weight) / (pool.weight + stake.weight);

export interface NodeOffer {
  readonly name: string;
  readonly stake: Stake;
  readonly remaining: bigint;
  readonly cap: bigint;
  /** The reason why this account cannot pledge one now. */
  readonly obstacle: string | undefined;
  readonly action: Action;
}

/** Returns the offers of a cellular and a core node. */
export function nodeOffers(site: Site, pool: Pool, account: string | undefined): Promise<readonly NodeOffer[]> {
  const { now, fundedUntil } = pool;
  const contract = nodeStakingOf(site);
  const offers = NODE_NAMES.map(async (name, kind) => {
    const isCore = kind === 1;
    const [price, weight, cap, lockSeconds, opensAt, taken, reserved, isOpen, isGenesis] = await Promise.all([
      site.constant(contract, "priceOf", kind),
      site.constant(contract, "weightOf", kind),
      site.constant(contract, isCore ? "CORE_CAP" : "CELLULAR_CAP"),
      site.constant(contract, "LOCK_SECONDS"),
      site.constant(contract, "CORE_OPENS_AT"),
      contract.read("nodeCount", [kind]),
      isCore ? contract.read("reservedCoreNodes") : 0n,
      !isCore || contract.read("coreOpen"),
      isCore && account !== undefined && site.constant(contract, "isGenesisOperator", account),
    ]);
    const remaining = cap - taken - reserved;
    const closed = isOpen
      ? undefined
      : t("Core nodes open once {opensAt} cellular nodes have been pledged.", { opensAt });
    const full = remaining > 0n ? undefined : t("Every place is taken. One is free again when a node is withdrawn.");
    const label = t("Lock {amount} until {day}", {
      amount: amountText(price, nativeTokenOf(site.home)),
      day: dayText(now + lockSeconds),
    });
    // The contract checks that rewards are funded as far as the page has shown.
    const call = contract.call("pledge", [kind, fundedUntil], price);
    const action = {
      label,
      call,
      terms: { when: t("Locked until {day}. You cannot leave early.", { day: dayText(now + lockSeconds) }) },
    };
    return {
      name,
      stake: { weight, amount: price },
      cap,
      remaining,
      obstacle: isGenesis ? undefined : (closed ?? full),
      action,
    };
  });
  return Promise.all(offers);
}

export interface Term {
  readonly index: bigint;
  /** 0: until the holder leaves. */
  readonly seconds: bigint;
  readonly multiplierBps: bigint;
}

export interface CosOffer {
  readonly pool: Pool;
  readonly minimum: bigint;
  readonly cooldownSeconds: bigint;
  readonly terms: readonly Term[];
}

export async function cosOffer(site: Site, pool: Pool): Promise<CosOffer> {
  const contract = cosStakingOf(site);
  const [minimum, cooldownSeconds, count] = await Promise.all([
    site.constant(contract, "MINIMUM"),
    site.constant(contract, "COOLDOWN_SECONDS"),
    site.constant(contract, "termCount"),
  ]);
  const terms = upTo(count).map(async (index) => {
    const [seconds, multiplierBps] = await contract.read("termOf", [index]);
    return { index, seconds, multiplierBps };
  });
  return { pool, minimum, cooldownSeconds, terms: await Promise.all(terms) };
}

export function cosPledge(
  site: Site,
  { pool, minimum, cooldownSeconds }: CosOffer,
  term: Term,
  amount: bigint,
): Spending {
  const [{ cos }, contract] = [site, cosStakingOf(site)];
  if (amount < minimum)
    throw new UserFacingError("BAD_AMOUNT", t("A pledge is at least {amount}.", { amount: amountText(minimum, cos) }));
  const args = [term.index, amount, pool.fundedUntil] as const;
  return {
    token: cos,
    amount,
    label:
      term.seconds === 0n
        ? t("Lock {amount} until I leave", { amount: amountText(amount, cos) })
        : t("Lock {amount} until {day}", { amount: amountText(amount, cos), day: dayText(pool.now + term.seconds) }),
    terms: {
      when:
        term.seconds === 0n
          ? t("Free {duration} after you leave.", { duration: durationText(cooldownSeconds) })
          : t("Locked until {day}. You cannot leave early.", { day: dayText(pool.now + term.seconds) }),
    },
    call: contract.call("pledge", args),
    withPermit: (permit) => contract.call("pledgeWithPermit", [...args, permit]),
  };
}
