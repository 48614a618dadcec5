import { COSStakingClient, type LockPeriod } from "../../../../sdk/staking/cosStakingClient";
import { NODE_KINDS, NodeStakingClient } from "../../../../sdk/staking/nodeStakingClient";
import type { StakePoolClient } from "../../../../sdk/staking/stakePoolClient";
import { callOn } from "../../chain/chain";
import { UserFacingError } from "../../ui/userFacingError";
import { nativeTokenOf, type Site } from "../../chain/site";
import type { Spending } from "../../chain/spend";
import { DAY_SECONDS, amountText, dayText, durationText } from "../../ui/text";
import type { Action } from "../../chain/transact";
import { t } from "../../ui/language";

export const BPS = 10_000n;
/** Names by `NodeKind`. */
export const NODE_NAMES = [t("Cellular node"), t("Core node")] as const;
export const YEAR_SECONDS = 365n * DAY_SECONDS;

/** The limit of what a pool pays: nodes share as if `floorWeight` were there; pledges get a yearly rate on `earning`. */
export type Cap = { readonly floorWeight: bigint } | { readonly yearlyBps: bigint; readonly earning: bigint };

/** A new position: its weight, and the wei that it locks. */
export interface Stake {
  readonly weight: bigint;
  readonly amount: bigint;
}

/** A pool's stream of rewards as of its last sync, read at second `now`. */
export interface Pool {
  readonly kind: "node" | "cos";
  readonly client: StakePoolClient;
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
  const client = kind === "node" ? site.client(NodeStakingClient) : site.client(COSStakingClient);
  const [state, cap] = await Promise.all([client.state(), client.rewardCap()]);
  const { rewardRate: rate, paidRate, fundedUntil, totalWeight: weight, totalStaked: locked, syncedAt } = state;
  const update = state.needsUpdate
    ? { label: t("Update pool"), call: callOn(site.home, client.prepareUpdate()) }
    : undefined;
  return { kind, client, now, rate, paidRate, cap, fundedUntil, weight, locked, syncedAt, update };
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
  const client = site.client(NodeStakingClient);
  const offers = NODE_KINDS.map(async (kind, index) => {
    const name = NODE_NAMES[index] ?? kind;
    const [{ price, weight, cap, remaining, isOpen, coreOpensAt: opensAt }, lockSeconds, isGenesis] = await Promise.all(
      [
        client.terms(kind),
        client.lockSeconds(),
        kind === "core" && account !== undefined && client.isGenesisOperator(account),
      ],
    );
    const closed = isOpen
      ? undefined
      : t("Core nodes open once {opensAt} cellular nodes have been staked.", { opensAt });
    const full =
      remaining > 0n ? undefined : t("All nodes are taken. One becomes available when another is withdrawn.");
    const label = t("Stake {amount} until {day}", {
      amount: amountText(price, nativeTokenOf(site.home)),
      day: dayText(now + lockSeconds),
    });
    // The contract checks that rewards are funded as far as the page has shown.
    const call = callOn(site.home, await client.prepareStake(kind, fundedUntil));
    const action = {
      label,
      call,
      terms: { when: t("Locked until {day}. No early withdrawal.", { day: dayText(now + lockSeconds) }) },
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

export interface CosOffer {
  readonly pool: Pool;
  readonly minimum: bigint;
  readonly cooldownSeconds: bigint;
  readonly terms: readonly LockPeriod[];
}

export async function cosOffer(site: Site, pool: Pool): Promise<CosOffer> {
  const client = site.client(COSStakingClient);
  const [terms, cooldownSeconds] = await Promise.all([client.lockPeriods(), client.cooldownSeconds()]);
  return { pool, minimum: terms[0]?.minimum ?? 0n, cooldownSeconds, terms };
}

export function cosPledge(
  site: Site,
  { pool, minimum, cooldownSeconds }: CosOffer,
  term: LockPeriod,
  amount: bigint,
): Spending {
  const [{ cos }, client] = [site, site.client(COSStakingClient)];
  if (amount < minimum)
    throw new UserFacingError("BAD_AMOUNT", t("The minimum stake is {amount}.", { amount: amountText(minimum, cos) }));
  const rewardsUntil = pool.fundedUntil;
  return {
    token: cos,
    amount,
    label:
      term.seconds === 0n
        ? t("Stake {amount} (flexible)", { amount: amountText(amount, cos) })
        : t("Stake {amount} until {day}", { amount: amountText(amount, cos), day: dayText(pool.now + term.seconds) }),
    terms: {
      when:
        term.seconds === 0n
          ? t("You can withdraw {duration} after you unstake.", { duration: durationText(cooldownSeconds) })
          : t("Locked until {day}. No early withdrawal.", { day: dayText(pool.now + term.seconds) }),
    },
    call: callOn(site.home, client.prepareStake(term, amount, { rewardsUntil })),
    withPermit: (permit) => callOn(site.home, client.prepareStake(term, amount, { rewardsUntil, permit })),
  };
}
