import { COS_STAKING, type COSStakingAbi } from "../../protocol/abi/cosStaking";
import { BoundContract, type ChainReader } from "../chain/boundContract";
import { revertName, type KnownErrors, type PreparedCall } from "../chain/preparedCall";
import type { KnownContract, Payment } from "../receivers/receiverRule";
import { requireReceiver } from "../receivers/requireReceiver";

/** The time that stands for "no date yet", such as the end of a flexible position that is still staked. */
export const NEVER = 2n ** 64n - 1n;

/** The number of expired positions that one update settles: `StakePool.MAX_STEPS`. */
const MAX_STEPS = 100;
const DAY_SECONDS = 86_400n;

/** A pool's rewards and totals, as of the pool's last transaction. Times are in Unix seconds. */
export interface PoolState {
  /** The pool's reward budget, in wei of COS per second. */
  readonly rewardRate: bigint;
  /** The part of `rewardRate` that the current positions share. It is lower while little is staked. */
  readonly paidRate: bigint;
  /** The time until which rewards are funded. */
  readonly fundedUntil: bigint;
  /** The sum of the weights of all positions that are earning. */
  readonly totalWeight: bigint;
  /** The principal of all positions, in wei of the staked token. */
  readonly totalStaked: bigint;
  /** The time of the pool's last transaction. */
  readonly syncedAt: bigint;
  /** True if so many positions have expired that staking and claiming revert until `prepareUpdate` is sent. */
  readonly needsUpdate: boolean;
}

/** A staking position. Times are in Unix seconds. */
export interface StakePosition {
  /** The position's ID. Each pool numbers its positions from 1. */
  readonly id: bigint;
  /** The account that staked. Positions cannot be transferred. */
  readonly owner: string;
  /** The staked amount, in wei. It is 0 once the position has been withdrawn, renewed or slashed. */
  readonly principal: bigint;
  /** The position's share of the rewards, relative to the pool's `totalWeight`. */
  readonly weight: bigint;
  /** When the position started to earn. */
  readonly start: bigint;
  /** When the position stops earning and its reward can be claimed. It is `NEVER` until a flexible position is unstaked. */
  readonly end: bigint;
  /** When the principal can be withdrawn. It is `NEVER` for a staked flexible position and for a validator's collateral. */
  readonly withdrawableAt: bigint;
  /** True once the pool has processed the position's end, which makes its reward final. */
  readonly isSettled: boolean;
}

/** The position that a transaction created. */
export type OpenedPosition = Pick<StakePosition, "id" | "end">;

/** The logs of a transaction. An ethers `TransactionReceipt` has this shape. */
export interface ReceiptLogs {
  readonly logs: readonly { readonly address: string; readonly topics: readonly string[]; readonly data: string }[];
}

/**
 * The functions that `COSStakingClient` and `NodeStakingClient` have in common. In both pools, a position earns COS
 * until its lock period ends. Its owner then claims the reward and withdraws the principal, in two separate calls.
 *
 * Reads throw `CHAIN_REVERTED` if the contract rejects them, for example with `UnknownPosition`, and pass on the
 * provider's other errors. A method that takes a receiver throws `NOT_A_RECEIVER` if it would lose the payment.
 */
export abstract class StakePoolClient {
  /** Both pools inherit these functions from `StakePool`, so either ABI can encode them. */
  private readonly pool: BoundContract<COSStakingAbi>;

  protected constructor(
    /** The address of the pool's contract. */
    readonly address: string,
    reader: ChainReader,
    errors: KnownErrors,
    /** The contracts that cannot be receivers. */
    private readonly contracts: readonly KnownContract[],
    /** What the principal is paid in. */
    private readonly principal: Payment,
  ) {
    this.pool = new BoundContract(address, COS_STAKING, reader, errors);
  }

  /** Returns the position that a mined transaction created in this pool, or undefined if it created none. */
  abstract openedPosition(receipt: ReceiptLogs): OpenedPosition | undefined;

  protected abstract totalStaked(): Promise<bigint>;

  /** Reads the pool's reward rates and totals. */
  async state(): Promise<PoolState> {
    const [rewardRate, paidRate, fundedUntil, totalWeight, totalStaked, syncedAt, isCurrent] = await Promise.all([
      this.pool.read("rewardRate", []),
      this.pool.read("paidRate", []),
      this.pool.read("emissionEnd", []),
      this.pool.read("totalWeight", []),
      this.totalStaked(),
      this.pool.read("syncedAt", []),
      // A sender keeps this simulation out of the batch, in which no call may change state.
      this.pool.read("poke", [MAX_STEPS], this.address),
    ]);
    return { rewardRate, paidRate, fundedUntil, totalWeight, totalStaked, syncedAt, needsUpdate: !isCurrent };
  }

  /** Returns the ID of the newest position, or 0 if there is none. */
  lastPositionId(): Promise<bigint> {
    return this.pool.read("lastPosition", []);
  }

  /** Returns the owner of a position. The result is cached, because the owner never changes. */
  async ownerOf(id: bigint): Promise<string> {
    return (await this.pool.constant("earningPeriodOf", [id])).owner;
  }

  /** Reads one position. */
  async position(id: bigint): Promise<StakePosition> {
    const [{ owner, weight, from, to }, principal, end, withdrawableAt] = await Promise.all([
      this.pool.read("earningPeriodOf", [id]),
      this.pool.read("principalOf", [id]),
      this.pool.read("endOf", [id]),
      this.pool.read("withdrawableAt", [id]),
    ]);
    return { id, owner, principal, weight, start: from, end, withdrawableAt, isSettled: to !== 0n };
  }

  /**
   * Reads an account's positions, including those that were withdrawn.
   *
   * The contract does not list positions by owner, so this makes one request for every hundred IDs that it checks.
   * In a large pool, pass `candidates` from an indexer, or from the pool's `Pledged` or `NodePledged` logs.
   *
   * @param candidates The IDs to check. The default is every position in the pool.
   */
  async positionsOf(account: string, candidates?: readonly bigint[]): Promise<readonly StakePosition[]> {
    const ids = candidates ?? Array.from({ length: Number(await this.lastPositionId()) }, (_, at) => BigInt(at + 1));
    const owners = await Promise.all(ids.map((id) => this.ownerOf(id)));
    const own = ids.filter((_, at) => owners[at]?.toLowerCase() === account.toLowerCase());
    return Promise.all(own.map((id) => this.position(id)));
  }

  /** Returns the unclaimed reward that a position had earned at the pool's last transaction, in wei of COS. */
  accruedReward(id: bigint): Promise<bigint> {
    return this.pool.read("rewardOf", [id]);
  }

  /**
   * Returns exactly what a claim would pay now, in wei of COS. This is 0 if the reward was already claimed.
   *
   * @throws `CHAIN_REVERTED` with `NotEnded` if the position is still earning.
   */
  async claimableReward(id: bigint): Promise<bigint> {
    const owner = await this.ownerOf(id);
    return this.pool.read("claim", [id, owner], owner).catch((error: unknown) => {
      if (revertName(error) !== "NothingToClaim") throw error;
      return 0n;
    });
  }

  /** Returns what a position earns per day at the current rate, in wei of COS. The rate changes as others stake. */
  async dailyReward(id: bigint): Promise<bigint> {
    const [{ weight, to }, paidRate, totalWeight] = await Promise.all([
      this.pool.read("earningPeriodOf", [id]),
      this.pool.read("paidRate", []),
      this.pool.read("totalWeight", []),
    ]);
    return to === 0n ? (paidRate * DAY_SECONDS * weight) / totalWeight : 0n;
  }

  /** Returns true if the pool has left part of its reward budget unpaid, or is doing so now. See `prepareSweep`. */
  async hasUndistributed(): Promise<boolean> {
    const [paidRate, rewardRate, undistributed] = await Promise.all([
      this.pool.read("paidRate", []),
      this.pool.read("rewardRate", []),
      this.pool.read("undistributed", []),
    ]);
    return paidRate < rewardRate || undistributed > 0n;
  }

  /** Prepares a call that pays a position's reward to `receiver`. Only the owner can send it, from the position's `end`. */
  prepareClaim(id: bigint, receiver: string): PreparedCall {
    requireReceiver(receiver, { contracts: this.contracts, payment: "token" });
    return this.pool.prepare("claim", [id, receiver]);
  }

  /** Prepares a call that pays a position's principal to `receiver`. Only the owner can send it, from `withdrawableAt`. */
  prepareWithdraw(id: bigint, receiver: string): PreparedCall {
    requireReceiver(receiver, { contracts: this.contracts, payment: this.principal });
    return this.pool.prepare("withdraw", [id, receiver]);
  }

  /** Prepares a call that settles up to 100 expired positions. Anyone can send it. See `PoolState.needsUpdate`. */
  prepareUpdate(): PreparedCall {
    return this.pool.prepare("poke", [MAX_STEPS]);
  }

  /** Prepares a call that returns the unpaid part of the reward budget to the ecosystem vault. Anyone can send it. */
  prepareSweep(): PreparedCall {
    return this.pool.prepare("sweepUndistributed", []);
  }
}
