import { COS_STAKING, type COSStakingAbi } from "../../protocol/abi/cosStaking";
import { batchedReader } from "../chain/batchedReader";
import { BoundContract, type ChainReader, type ContractAddresses } from "../chain/boundContract";
import type { Permit, PreparedCall } from "../chain/preparedCall";
import { StakePoolClient, type OpenedPosition, type ReceiptLogs } from "./stakePoolClient";
import { stakingErrors } from "./stakingErrors";
import { withContracts } from "../receivers/receiverRule";

/** One of the lock periods that COS can be staked for. */
export interface LockPeriod {
  /** The period's index, which the contract calls `term`. */
  readonly index: bigint;
  /** The period's length. It is 0 for a flexible position, which earns until its owner unstakes it. */
  readonly seconds: bigint;
  /** The weight of each staked COS, in basis points. For example, 20,000 earns twice as much as 10,000. */
  readonly multiplierBps: bigint;
  /** The smallest amount that can be staked, in wei of COS. */
  readonly minimum: bigint;
}

/** Optional settings of `COSStakingClient.prepareStake`. */
export interface StakeOptions {
  /** Makes the call revert unless rewards are funded until this time, in Unix seconds. */
  readonly rewardsUntil?: bigint;
  /** A permit for the amount, with the pool as its spender. The call then needs no approval. */
  readonly permit?: Permit;
}

/**
 * Stakes COS to earn COS. Staked COS also counts as voting power in governance.
 *
 * @example
 * ```ts
 * const staking = new COSStakingClient(provider, deployment);
 * const [flexible] = await staking.lockPeriods();
 * const receipt = await sendCall(signer, staking.prepareStake(flexible, parseEther("1000")));
 * console.log(staking.openedPosition(receipt)?.id);
 * ```
 */
export class COSStakingClient extends StakePoolClient {
  private readonly contract: BoundContract<COSStakingAbi>;
  private readonly cos: string;

  /**
   * @param reader An ethers provider or signer for the home chain.
   * @param deployment The home chain's deployment, which must have `COSStaking` and `COSToken`.
   */
  constructor(reader: ChainReader, deployment: ContractAddresses) {
    const batched = batchedReader(reader);
    const { address } = deployment.contract("COSStaking");
    const errors = stakingErrors(COS_STAKING);
    const cos = deployment.contract("COSToken").address;
    super(address, batched, errors, withContracts({ COSStaking: address, token: cos }, deployment.known), "token");
    this.contract = new BoundContract(address, COS_STAKING, batched, errors);
    this.cos = cos;
  }

  /** Returns the available lock periods, shortest first. */
  async lockPeriods(): Promise<readonly LockPeriod[]> {
    const [count, minimum] = await Promise.all([
      this.contract.constant("termCount", []),
      this.contract.constant("MINIMUM", []),
    ]);
    const periods = Array.from({ length: Number(count) }, async (_, index) => {
      const [seconds, multiplierBps] = await this.contract.read("termOf", [index]);
      return { index: BigInt(index), seconds, multiplierBps, minimum };
    });
    return Promise.all(periods);
  }

  /** Returns the time between unstaking a flexible position and being able to withdraw it. */
  cooldownSeconds(): Promise<bigint> {
    return this.contract.constant("COOLDOWN_SECONDS", []);
  }

  /** Returns the limit on the pool's rewards. Per year, it pays at most `yearlyBps` of the `earning` wei of COS. */
  async rewardCap(): Promise<{ readonly yearlyBps: bigint; readonly earning: bigint }> {
    const [yearlyBps, earning] = await Promise.all([
      this.contract.constant("MAX_YEARLY_BPS", []),
      this.contract.read("totalEarning", []),
    ]);
    return { yearlyBps, earning };
  }

  /**
   * Prepares a call that stakes the sender's COS in a new position. It needs an approval unless it has a permit.
   *
   * @param period One of the results of `lockPeriods`. A position with a fixed period cannot be withdrawn early.
   * @param amount The amount to stake, in wei of COS.
   * @throws `CHAIN_REVERTED` with `PledgeBelowMinimum` if the amount is below the period's minimum.
   */
  prepareStake(period: LockPeriod, amount: bigint, { rewardsUntil = 0n, permit }: StakeOptions = {}): PreparedCall {
    if (amount < period.minimum) throw this.contract.revert("PledgeBelowMinimum", [amount, period.minimum]);
    const args = [period.index, amount, rewardsUntil] as const;
    if (permit !== undefined) return this.contract.prepare("pledgeWithPermit", [...args, permit]);
    const approval = { kind: "erc20", token: this.cos, spender: this.address, amount } as const;
    return this.contract.prepare("pledge", args, { approval });
  }

  /** Prepares a call that ends a flexible position and starts its cooldown. Only the owner can send it. */
  prepareUnstake(id: bigint): PreparedCall {
    return this.contract.prepare("leave", [id]);
  }

  /** Returns the position that a mined transaction created in this pool, or undefined if it created none. */
  openedPosition({ logs }: ReceiptLogs): OpenedPosition | undefined {
    const [event] = this.contract.events("Pledged", logs);
    return event && { id: event.position, end: event.end };
  }

  protected totalStaked(): Promise<bigint> {
    return this.contract.read("totalStaked", []);
  }
}
