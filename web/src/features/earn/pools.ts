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
/** Display names of the node stakes, indexed by `NodeKind`. */
export const NODE_NAMES = [t("Cellular node"), t("Core node")] as const;
export const YEAR_SECONDS = 365n * DAY_SECONDS;

/**
 * The limit on the rewards that a pool pays. The node pool divides its rewards as if its total weight were at least
 * `floorWeight`. The COS pool pays at most an annual rate of `yearlyBps` on the `earning` amount.
 */
export type Cap = { readonly floorWeight: bigint } | { readonly yearlyBps: bigint; readonly earning: bigint };

/** A prospective staking position: its reward weight, and the amount that it locks, in wei. */
export interface Stake {
  readonly weight: bigint;
  readonly amount: bigint;
}

/** A staking pool's reward state as of its last on-chain update, read at the Unix time `now`. */
export interface Pool {
  readonly kind: "node" | "cos";
  readonly client: StakePoolClient;
  readonly now: bigint;
  /** The pool's reward budget in COS wei per second, which applies until `fundedUntil`. */
  readonly rate: bigint;
  /** The part of `rate` that is actually paid to the current positions. */
  readonly paidRate: bigint;
  readonly cap: Cap;
  readonly fundedUntil: bigint;
  readonly weight: bigint;
  /** The total staked in all positions, in wei of the native token or of COS. */
  readonly locked: bigint;
  readonly syncedAt: bigint;
  /** A node's lock period, or the cooldown of a flexible stake. */
  readonly waitSeconds: bigint;
  /**
   * The transaction that settles expired positions. It is set only if so many have expired that it must be sent before
   * anyone can stake or claim.
   */
  readonly update: Action | undefined;
}

export async function readPool(site: Site, kind: Pool["kind"], now: bigint): Promise<Pool> {
  const client = kind === "node" ? site.client(NodeStakingClient) : site.client(COSStakingClient);
  const wait = client instanceof NodeStakingClient ? client.lockSeconds() : client.cooldownSeconds();
  const [state, cap, waitSeconds] = await Promise.all([client.state(), client.rewardCap(), wait]);
  const { rewardRate: rate, paidRate, fundedUntil, totalWeight: weight, totalStaked: locked, syncedAt } = state;
  const update = state.needsUpdate
    ? { label: t("Update pool"), call: callOn(site.home, client.prepareUpdate()), terms: { amount: null } }
    : undefined;
  return { kind, client, now, rate, paidRate, cap, fundedUntil, weight, locked, syncedAt, waitSeconds, update };
}

/**
 * Returns the COS that the whole pool would pay per day after adding a new position. It mirrors the contract's
 * `paidRate`.
 */
export function dailyPaid({ now, fundedUntil, rate, cap, weight }: Pool, stake: Stake): bigint {
  if (now >= fundedUntil) return 0n;
  if ("floorWeight" in cap) {
    const total = weight + stake.weight;
    return (total < cap.floorWeight ? (rate * total) / cap.floorWeight : rate) * DAY_SECONDS;
  }
  const max = ((cap.earning + stake.amount) * cap.yearlyBps) / (BPS * YEAR_SECONDS);
  return (max < rate ? max : rate) * DAY_SECONDS;
}

/** Returns the COS that a new position would earn per day, assuming that no other position starts or ends. */
export const dailyReward = (pool: Pool, stake: Stake): bigint =>
  (dailyPaid(pool, stake) * stake.weight) / (pool.weight + stake.weight);

export interface NodeOffer {
  readonly name: string;
  readonly stake: Stake;
  readonly remaining: bigint;
  readonly cap: bigint;
  /** The reason why the account cannot stake this kind of node now, or undefined if it can. */
  readonly obstacle: string | undefined;
  readonly action: Action;
}

/** Returns the staking offers for the two kinds of node stake, cellular and core. */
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
    // The contract checks that rewards are funded at least until the time shown to the user.
    const call = callOn(site.home, await client.prepareStake(kind, fundedUntil));
    const action = {
      label,
      verb: t("stake"),
      call,
      terms: {
        pays: { ...nativeTokenOf(site.home), amount: price },
        when: t("Locked until {day}. No early withdrawal.", { day: dayText(now + lockSeconds) }),
      },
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

export function cosStake(
  site: Site,
  { pool, minimum, cooldownSeconds }: CosOffer,
  term: LockPeriod,
  amount: bigint,
): Spending {
  const { cos } = site;
  const client = site.client(COSStakingClient);
  if (amount < minimum) {
    throw new UserFacingError("BAD_AMOUNT", t("The minimum stake is {amount}.", { amount: amountText(minimum, cos) }));
  }
  const rewardsUntil = pool.fundedUntil;
  return {
    token: cos,
    amount,
    verb: t("stake"),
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
