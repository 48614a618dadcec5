import { REVENUE_SPLITTER } from "../../../../protocol/abi/revenueSplitter";
import type { PreparedCall } from "../../../../sdk/chain/preparedCall";
import { COSStakingClient } from "../../../../sdk/staking/cosStakingClient";
import { NODE_KINDS, NodeStakingClient, type NodeState } from "../../../../sdk/staking/nodeStakingClient";
import { NEVER, type StakePosition } from "../../../../sdk/staking/stakePoolClient";
import { eventsOf, type Found } from "../../chain/events";
import { callOn } from "../../chain/chain";
import { explain } from "../../chain/explain";
import { asReverted } from "../../chain/reverted";
import type { ReviewAmount } from "../../ui/review";
import { NODE_NAMES, type Pool } from "./pools";
import { amountOf, gather, upTo, type Position } from "../../chain/position";
import { nativeTokenOf, type Site } from "../../chain/site";
import { t } from "../../ui/language";
import { amountText, dayText, durationText, momentText, exactText } from "../../ui/text";
import type { Action } from "../../chain/transact";

/**
 * Number of most recent positions that are read directly from the chain, because the indexer has only finalized blocks.
 */
const NEWEST = 32n;
/**
 * The number of staking events in a page of the indexer, and the pages of a full query. Only the account itself can add
 * to those events.
 */
const EVENTS = { perPage: 100, pages: 100 } as const;
/** Maximum number of weekly revenue periods that one transaction settles. */
const WEEKS_AT_ONCE = 100;

/** A position in one of the pools. */
export interface Stake {
  readonly pool: Pool;
  readonly position: StakePosition;
  readonly name: string | undefined;
  readonly nodeState: NodeState | undefined;
  /** The reward so far. It is an estimate until the position is settled. */
  readonly reward: bigint;
  /** True if it holds no funds or rewards, and needs no explanation. */
  readonly isEmpty: boolean;
}

/**
 * Returns an account's node stakes or COS stakes, newest first. The contracts cannot list positions by owner, so the
 * indexer names the older ones.
 */
export async function stakesOf(
  site: Site,
  pool: Pool,
  account: string,
  isFull: boolean,
): Promise<Found<Stake> & { readonly hasMore: boolean }> {
  const { kind, client } = pool;
  const last = await client.lastPositionId();
  const older =
    last > NEWEST
      ? await eventsOf(
          site,
          account,
          kind === "node" ? "NodePledged" : "Pledged",
          isFull ? EVENTS.pages : 1,
          EVENTS.perPage,
        )
      : { rows: [], isComplete: true };
  const newest = upTo(NEWEST).map((back) => last - back);
  const candidates = new Set([...newest, ...older.rows.map(({ args }) => BigInt(args.position))]);
  const existing = [...candidates].filter((number) => number > 0n && number <= last);
  const positions = await client.positionsOf(account, existing);
  const rows = await Promise.all(positions.map((position) => stakeOf(site, pool, position)));
  const hasMore = !isFull && !older.isComplete && older.rows.length === EVENTS.perPage;
  return { rows, hasMore, isComplete: older.isComplete || hasMore };
}

async function stakeOf(site: Site, pool: Pool, position: StakePosition): Promise<Stake> {
  const nodes = pool.kind === "node" ? site.client(NodeStakingClient) : undefined;
  const [reward, nodeState, kind] = await Promise.all([
    accrued(pool, position),
    nodes?.stateOf(position.id),
    nodes?.kindOf(position.id),
  ]);
  const name = kind === undefined ? t("Stake") : NODE_NAMES[NODE_KINDS.indexOf(kind)];
  const isEmpty = position.principal === 0n && reward === 0n && nodeState !== "slashed";
  return { pool, position, name, nodeState, reward, isEmpty };
}

/**
 * Returns the row of a stake, unless it is empty.
 * @param isExact Simulates the claim of a position that has ended but is not settled yet, which takes a request.
 */
export async function stakeRow(
  site: Site,
  account: string,
  stake: Stake,
  isExact: boolean,
): Promise<readonly Position[]> {
  if (stake.isEmpty) return [];
  const { pool, position, name, nodeState } = stake;
  const { client, now, waitSeconds } = pool;
  const { id: number, principal, end, withdrawableAt: freeAt, isSettled } = position;
  const isNode = pool.kind === "node";
  const isSlashed = nodeState === "slashed";
  const nodes = site.client(NodeStakingClient);
  const cosPool = site.client(COSStakingClient);
  const isClaimable = now >= end && (isSettled || pool.update === undefined);
  const isSimulated = isClaimable && !isSettled && isExact;
  const reward = isSimulated ? await client.claimableReward(number) : stake.reward;

  const token = isNode ? nativeTokenOf(site.home) : site.cos;
  const held = amountText(principal, token);
  const staked = exactText(principal, token);
  const amount = amountText(reward, site.cos);
  const earned = isClaimable && !isSettled && !isSimulated ? `≈ ${amount}` : amount;
  const act = (isPossible: boolean, label: string, call: PreparedCall, terms: ReviewAmount): Action | undefined =>
    isPossible ? { label, call: callOn(site.home, call), terms: { effect: `${name} ${number}`, ...terms } } : undefined;
  const claim = act(isClaimable && reward > 0n, t("Claim {earned}", { earned }), client.prepareClaim(number, account), {
    arrives: isSettled ? exactText(reward, site.cos) : earned,
  });
  const withdraw = act(
    principal > 0n && now >= freeAt,
    t("Withdraw {held}", { held }),
    client.prepareWithdraw(number, account),
    { arrives: staked },
  );
  const renewal = t("Restake until {day}", { day: dayText(now + waitSeconds) });
  const renew = act(nodeState === "held" && now >= end, renewal, nodes.prepareRenew(number, pool.fundedUntil), {
    amount: staked,
  });
  const leave = act(
    end === NEVER,
    t("Unstake (wait {duration})", { duration: durationText(waitSeconds) }),
    cosPool.prepareUnstake(number),
    { amount: staked },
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
      holds: amountOf(principal, token),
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

/** Returns the revenue that some stakes can claim. The contract reveals it only by simulating each claim. */
export function revenueOf(site: Site, account: string, stakes: readonly Stake[]): Promise<readonly Position[]> {
  const splitter = site.contract("RevenueSplitter", REVENUE_SPLITTER);
  const claimants = stakes.filter(({ pool }) => pool.update === undefined);
  return gather(claimants.length === 0 ? [] : site.tokensOn(site.home), async (token) => {
    if ((await splitter.read("outstanding", [token.address])) === 0n) return [];
    return gather(claimants, async ({ pool, position: { id: number } }): Promise<readonly Position[]> => {
      const index = pool.kind === "node" ? 0 : 1;
      const name = pool.kind === "node" ? t("node") : t("stake");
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
          terms: { effect: names.title, arrives: exactText(due, token) },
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
          action: { label: t("Settle past weeks"), call, terms: { amount: null } },
        },
      ];
    });
  });
}
