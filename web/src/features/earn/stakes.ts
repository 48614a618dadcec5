import type { Returned } from "../../../../protocol/contractAbi";
import { REVENUE_SPLITTER } from "../../../../protocol/abi/revenueSplitter";
import { eventsOf, type Found } from "../../chain/events";
import type { Call } from "../../chain/chain";
import { explain } from "../../chain/explain";
import { asReverted } from "../../chain/reverted";
import { NODE_NAMES, type Pool, type PoolAbi, cosStakingOf, nodeStakingOf } from "./pools";
import { amountOf, gather, upTo, type Position } from "../../chain/position";
import { nativeTokenOf, type Site } from "../../chain/site";
import { t } from "../../ui/language";
import { amountText, dayText, durationText, isSameAddress, momentText } from "../../ui/text";
import type { Action } from "../../chain/transact";

/** The newest positions are read from the chain, because the index has final blocks only. */
const NEWEST = 32n;
/** Pages of the index that are read; only the owner can add to them. */
const PAGES = 40;
const NEVER = 2n ** 64n - 1n;
/** Values of `NodeState`. */
const [HELD, SLASHED] = [0n, 4n];
/** Weeks of revenue that one transaction settles. */
const WEEKS_AT_ONCE = 100;

type EarningPeriod = Returned<PoolAbi, "earningPeriodOf">;

/** Returns an account's nodes or pledges that still hold something, and their revenue. */
export async function stakesOf(site: Site, pool: Pool, account: string): Promise<Found<Position>> {
  const { rows: numbers, isComplete } = await numbersOf(site, pool, account);
  const [stakes, revenue] = await Promise.all([
    gather(numbers, (number) => stakeOf(site, pool, account, number)),
    numbers.length === 0 ? [] : revenueOf(site, pool, account, numbers),
  ]);
  return { rows: [...stakes, ...revenue], isComplete };
}

/** Finds an account's positions, which no contract lists. */
async function numbersOf(site: Site, { kind, contract }: Pool, account: string): Promise<Found<bigint>> {
  const last = await contract.read("lastPosition");
  const older =
    last > NEWEST
      ? await eventsOf(site, account, kind === "node" ? "NodePledged" : "Pledged", PAGES)
      : { rows: [], isComplete: true };
  const candidates = [
    ...upTo(NEWEST).map((back) => last - back),
    ...older.rows.map(({ args }) => BigInt(args.position)),
  ];
  const rows = await gather(
    [...new Set(candidates)].filter((number) => number > 0n && number <= last),
    async (number) => {
      // The owner is the part of a span that never changes.
      const { owner } = await site.constant(contract, "earningPeriodOf", number);
      return isSameAddress(owner, account) ? [number] : [];
    },
  );
  return { rows, isComplete: older.isComplete };
}

async function stakeOf(site: Site, pool: Pool, account: string, number: bigint): Promise<readonly Position[]> {
  const { contract, now } = pool;
  const isNode = pool.kind === "node";
  const [nodes, pledges] = [nodeStakingOf(site), cosStakingOf(site)];
  const [period, principal, end, freeAt, nodeState, name, waitSeconds] = await Promise.all([
    contract.read("earningPeriodOf", [number]),
    contract.read("principalOf", [number]),
    contract.read("endOf", [number]),
    contract.read("withdrawableAt", [number]),
    isNode ? nodes.read("stateOf", [number]) : undefined,
    isNode ? site.constant(nodes, "kindOf", number).then((kind) => NODE_NAMES[Number(kind)]) : t("Pledge"),
    isNode ? site.constant(nodes, "LOCK_SECONDS") : site.constant(pledges, "COOLDOWN_SECONDS"),
  ]);
  const isClaimable = now >= end && (period.to !== 0n || pool.update === undefined);
  const reward = isClaimable ? await claimable(pool, account, number) : await accrued(pool, number, period, end);
  const isSlashed = nodeState === SLASHED;
  if (principal === 0n && reward === 0n && !isSlashed) return [];

  const [held, earned] = [
    amountText(principal, isNode ? nativeTokenOf(site.home) : site.cos),
    amountText(reward, site.cos),
  ];
  const act = (isPossible: boolean, label: string, call: Call): Action | undefined =>
    isPossible ? { label, call } : undefined;
  const claim = act(
    isClaimable && reward > 0n,
    t("Claim {earned}", { earned }),
    contract.call("claim", [number, account]),
  );
  const withdraw = act(
    principal > 0n && now >= freeAt,
    t("Withdraw {held}", { held }),
    contract.call("withdraw", [number, account]),
  );
  const renewal = t("Lock again until {day}", { day: dayText(now + waitSeconds) });
  const renew = act(nodeState === HELD && now >= end, renewal, nodes.call("repledge", [number, pool.fundedUntil]));
  const leave = act(
    end === NEVER,
    t("Leave, and wait {duration}", { duration: durationText(waitSeconds) }),
    pledges.call("leave", [number]),
  );
  const sentences = [
    isSlashed &&
      t("Slashed: its validator signed something false, and the {coin} is lost.", { coin: site.home.nativeSymbol }),
    principal > 0n && lockText(isNode, now, freeAt),
    reward > 0n &&
      (isClaimable
        ? t("It has earned {earned}.", { earned })
        : t("It has earned about {earned}, paid at its end.", { earned })),
  ];
  const until = freeAt === NEVER ? end : freeAt;
  return [
    {
      key: `${pool.kind}-${number}`,
      title: `${name} ${number}${principal > 0n ? `: ${held}` : ""}`,
      state: sentences.filter(Boolean).join(" "),
      holds: amountOf(principal, isNode ? nativeTokenOf(site.home) : site.cos),
      lock: until === NEVER ? undefined : { from: period.from, until },
      action: claim ?? withdraw,
      option: (claim && withdraw) ?? renew ?? leave,
    },
  ];
}

function lockText(isNode: boolean, now: bigint, freeAt: bigint): string {
  if (freeAt === NEVER) return isNode ? t("Locked while it is a validator’s deposit.") : t("Earns until you leave.");
  return now < freeAt ? t("Locked until {time}.", { time: momentText(freeAt) }) : t("The lock is over.");
}

/** Returns exactly what a claim would pay. */
function claimable({ contract }: Pool, account: string, number: bigint): Promise<bigint> {
  return contract.read("claim", [number, account], account).catch((error: unknown) => {
    if (asReverted(error).code !== "NothingToClaim") throw error;
    return 0n;
  });
}

/** Estimates a reward: the contract's figure is as old as the pool's last transaction. */
async function accrued(pool: Pool, number: bigint, period: EarningPeriod, end: bigint): Promise<bigint> {
  const synced = await pool.contract.read("rewardOf", [number]);
  const seconds = [pool.now, pool.fundedUntil, end].reduce((a, b) => (a < b ? a : b)) - pool.syncedAt;
  // A position that is newer than the pool's figures has no part in them.
  if (period.to !== 0n || seconds <= 0n || period.from > pool.syncedAt || pool.weight === 0n) return synced;
  return synced + (pool.paidRate * seconds * period.weight) / pool.weight;
}

function revenueOf(site: Site, pool: Pool, account: string, numbers: readonly bigint[]): Promise<readonly Position[]> {
  const splitter = site.contract("RevenueSplitter", REVENUE_SPLITTER);
  const [index, name] = pool.kind === "node" ? [0, t("node")] : [1, t("pledge")];
  return gather(pool.update === undefined ? site.tokensOn(site.home) : [], async (token) => {
    if ((await splitter.read("outstanding", [token.address])) === 0n) return [];
    return gather(numbers, async (number): Promise<readonly Position[]> => {
      const args = [index, number, token.address, account] as const;
      const due = await splitter.read("claim", args, account).catch(asReverted);
      const names = {
        key: `revenue-${args.join()}`,
        title: t("Revenue in {symbol} of {name} {number}", { symbol: token.symbol, name, number }),
      };
      if (typeof due === "bigint") {
        const action = {
          label: t("Collect {amount}", { amount: amountText(due, token) }),
          call: splitter.call("claim", args),
        };
        return [{ ...names, state: t("Your share of what the games have earned."), action }];
      }
      if (due.code === "NothingOwed") return [];
      if (due.code !== "EpochsOpen")
        return [{ ...names, state: t("It cannot be paid now. {message}", { message: await explain(due) }) }];
      const call = splitter.call("closeEpoch", [index, token.address, WEEKS_AT_ONCE]);
      return [
        {
          ...names,
          state: t("Your share shows once past weeks are settled."),
          action: { label: t("Settle past weeks"), call },
        },
      ];
    });
  });
}
