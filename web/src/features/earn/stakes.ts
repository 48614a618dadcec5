import { REVENUE_SPLITTER } from "../../../../protocol/abi/revenueSplitter";
import type { PreparedCall } from "../../../../sdk/chain/preparedCall";
import { COSStakingClient } from "../../../../sdk/staking/cosStakingClient";
import { NODE_KINDS, NodeStakingClient } from "../../../../sdk/staking/nodeStakingClient";
import { NEVER, type StakePosition } from "../../../../sdk/staking/stakePoolClient";
import { eventsOf, type Found } from "../../chain/events";
import { callOn } from "../../chain/chain";
import { explain } from "../../chain/explain";
import { asReverted } from "../../chain/reverted";
import { NODE_NAMES, type Pool } from "./pools";
import { amountOf, gather, upTo, type Position } from "../../chain/position";
import { nativeTokenOf, type Site } from "../../chain/site";
import { t } from "../../ui/language";
import { amountText, dayText, durationText, isSameAddress, momentText } from "../../ui/text";
import type { Action } from "../../chain/transact";

/**
 * Number of most recent positions that are read directly from the chain, because the indexer has only finalized blocks.
 */
const NEWEST = 32n;
/**
 * Maximum number of pages of staking events to read from the indexer. Only the account itself can add to those events.
 */
const PAGES = 40;
/** Maximum number of weekly revenue periods that one transaction settles. */
const WEEKS_AT_ONCE = 100;

/** Returns an account's node stakes or COS stakes that still hold funds or rewards, and their share of the revenue. */
export async function stakesOf(site: Site, pool: Pool, account: string): Promise<Found<Position>> {
  const { rows: numbers, isComplete } = await numbersOf(site, pool, account);
  const [stakes, revenue] = await Promise.all([
    gather(numbers, (number) => stakeOf(site, pool, account, number)),
    numbers.length === 0 ? [] : revenueOf(site, pool, account, numbers),
  ]);
  return { rows: [...stakes, ...revenue], isComplete };
}

/** Finds the IDs of an account's staking positions. The contracts cannot list positions by owner. */
async function numbersOf(site: Site, { kind, client }: Pool, account: string): Promise<Found<bigint>> {
  const last = await client.lastPositionId();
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
    async (number) => (isSameAddress(await client.ownerOf(number), account) ? [number] : []),
  );
  return { rows, isComplete: older.isComplete };
}

async function stakeOf(site: Site, pool: Pool, account: string, number: bigint): Promise<readonly Position[]> {
  const { client, now } = pool;
  const isNode = pool.kind === "node";
  const nodes = site.client(NodeStakingClient);
  const cosPool = site.client(COSStakingClient);
  const [position, nodeState, name, waitSeconds] = await Promise.all([
    client.position(number),
    isNode ? nodes.stateOf(number) : undefined,
    isNode ? nodes.kindOf(number).then((kind) => NODE_NAMES[NODE_KINDS.indexOf(kind)]) : t("Stake"),
    isNode ? nodes.lockSeconds() : cosPool.cooldownSeconds(),
  ]);
  const { principal, end, withdrawableAt: freeAt } = position;
  const isClaimable = now >= end && (position.isSettled || pool.update === undefined);
  const reward = isClaimable ? await client.claimableReward(number) : await accrued(pool, position);
  const isSlashed = nodeState === "slashed";
  if (principal === 0n && reward === 0n && !isSlashed) return [];

  const held = amountText(principal, isNode ? nativeTokenOf(site.home) : site.cos);
  const earned = amountText(reward, site.cos);
  const act = (isPossible: boolean, label: string, call: PreparedCall): Action | undefined =>
    isPossible ? { label, call: callOn(site.home, call) } : undefined;
  const claim = act(isClaimable && reward > 0n, t("Claim {earned}", { earned }), client.prepareClaim(number, account));
  const withdraw = act(
    principal > 0n && now >= freeAt,
    t("Withdraw {held}", { held }),
    client.prepareWithdraw(number, account),
  );
  const renewal = t("Restake until {day}", { day: dayText(now + waitSeconds) });
  const renew = act(nodeState === "held" && now >= end, renewal, nodes.prepareRenew(number, pool.fundedUntil));
  const leave = act(
    end === NEVER,
    t("Unstake (wait {duration})", { duration: durationText(waitSeconds) }),
    cosPool.prepareUnstake(number),
  );
  const sentences = [
    isSlashed &&
      t("Slashed: this node’s validator signed invalid data, and the staked {coin} was lost.", {
        coin: site.home.nativeSymbol,
      }),
    principal > 0n && lockText(isNode, now, freeAt),
    reward > 0n &&
      (isClaimable
        ? t("Earned {earned}.", { earned })
        : t("Earned about {earned} so far, paid when the stake ends.", { earned })),
  ];
  const until = freeAt === NEVER ? end : freeAt;
  return [
    {
      key: `${pool.kind}-${number}`,
      title: `${name} ${number}${principal > 0n ? `: ${held}` : ""}`,
      state: sentences.filter(Boolean).join(" "),
      holds: amountOf(principal, isNode ? nativeTokenOf(site.home) : site.cos),
      lock: until === NEVER ? undefined : { from: position.start, until },
      action: claim ?? withdraw,
      option: (claim && withdraw) ?? renew ?? leave,
    },
  ];
}

function lockText(isNode: boolean, now: bigint, freeAt: bigint): string {
  if (freeAt === NEVER) return isNode ? t("Locked as validator collateral.") : t("Earns rewards until you unstake.");
  return now < freeAt ? t("Locked until {time}.", { time: momentText(freeAt) }) : t("The lock period has ended.");
}

/**
 * Estimates a position's current reward. The contract's value is current only as of the pool's last transaction, so
 * this adds the rewards accrued since.
 */
async function accrued(pool: Pool, { id, start, end, weight, isSettled }: StakePosition): Promise<bigint> {
  const synced = await pool.client.accruedReward(id);
  const seconds = [pool.now, pool.fundedUntil, end].reduce((a, b) => (a < b ? a : b)) - pool.syncedAt;
  // A position created after the pool's last update is not included in the pool's totals.
  if (isSettled || seconds <= 0n || start > pool.syncedAt || pool.weight === 0n) return synced;
  return synced + (pool.paidRate * seconds * weight) / pool.weight;
}

function revenueOf(site: Site, pool: Pool, account: string, numbers: readonly bigint[]): Promise<readonly Position[]> {
  const splitter = site.contract("RevenueSplitter", REVENUE_SPLITTER);
  const [index, name] = pool.kind === "node" ? [0, t("node")] : [1, t("stake")];
  return gather(pool.update === undefined ? site.tokensOn(site.home) : [], async (token) => {
    if ((await splitter.read("outstanding", [token.address])) === 0n) return [];
    return gather(numbers, async (number): Promise<readonly Position[]> => {
      const args = [index, number, token.address, account] as const;
      const due = await splitter.read("claim", args, account).catch(asReverted);
      const names = {
        key: `revenue-${args.join()}`,
        title: t("{symbol} revenue from {name} {number}", { symbol: token.symbol, name, number }),
      };
      if (typeof due === "bigint") {
        const action = {
          label: t("Claim {amount}", { amount: amountText(due, token) }),
          call: splitter.call("claim", args),
        };
        return [{ ...names, state: t("Your share of game revenue."), action }];
      }
      if (due.code === "NothingOwed") return [];
      if (due.code !== "EpochsOpen") {
        return [{ ...names, state: t("This cannot be claimed right now. {message}", { message: await explain(due) }) }];
      }
      const call = splitter.call("closeEpoch", [index, token.address, WEEKS_AT_ONCE]);
      return [
        {
          ...names,
          state: t("Your share will appear once past weeks are settled."),
          action: { label: t("Settle past weeks"), call },
        },
      ];
    });
  });
}
