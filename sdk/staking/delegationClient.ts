import { DELEGATION, type DelegationAbi } from "../../protocol/abi/delegation";
import { VALIDATOR_REGISTRY, type ValidatorRegistryAbi } from "../../protocol/abi/validatorRegistry";
import { batchedReader } from "../chain/batchedReader";
import { BoundContract, type ChainReader, type ContractAddresses } from "../chain/boundContract";
import type { Permit, PreparedCall } from "../chain/preparedCall";
import { stakingErrors } from "./stakingErrors";
import { withContracts, type ReceiverFacts } from "../receivers/receiverRule";
import { requireReceiver } from "../receivers/requireReceiver";

/** The share price index of a pool that has never been slashed. One share is worth `index / FULL_INDEX` wei of COS. */
const FULL_INDEX = 10n ** 27n;
const BPS = 10_000n;

/** The COS that is delegated to one validator. Rates are in basis points. */
export interface ValidatorPool {
  /** The validator's account. */
  readonly address: string;
  /** False if no validator has registered with this account. */
  readonly opened: boolean;
  /** True if the validator has left, so that the pool accepts no more COS. */
  readonly closed: boolean;
  /** The total of all delegations, in wei of COS. */
  readonly bond: bigint;
  /** The validator's share of the rewards. */
  readonly commissionBps: bigint;
  /** The highest commission that the validator can ever set. */
  readonly maxCommissionBps: bigint;
  /** The share of the pool's value that all slashes together have taken. */
  readonly slashedBps: bigint;
}

/** Undelegated COS that has not been withdrawn yet. It earns nothing, and can still be slashed. */
export interface Unbonding {
  /** The unbonding's ID. IDs start at 0 for each pair of validator and delegator. */
  readonly id: bigint;
  /** Its current value, in wei of COS. */
  readonly amount: bigint;
  /** When it can be withdrawn, in Unix seconds. */
  readonly readyAt: bigint;
}

/** What one account has delegated to one validator. */
export interface Delegation {
  /** The validator's account. */
  readonly validator: string;
  /** The delegator's shares of the validator's pool. A slash lowers the value of each share. */
  readonly shares: bigint;
  /** The current value of the shares, in wei of COS. */
  readonly bond: bigint;
  /** The reward that can be claimed, in wei of COS. For the validator itself, it includes the commission. */
  readonly reward: bigint;
  /** The unbondings that have not been withdrawn yet, oldest first. */
  readonly unbondings: readonly Unbonding[];
}

/** The rules and the funding of delegation rewards. */
export interface DelegationTerms {
  /** The time between undelegating COS and being able to withdraw it. */
  readonly unbondingSeconds: bigint;
  /** The highest yearly reward rate before commission, in basis points. */
  readonly maxYearlyBps: bigint;
  /** What the ecosystem vault pays to all pools together, in wei of COS per second. New issuance is added to this. */
  readonly rewardRate: bigint;
  /** The time until which `rewardRate` is funded, in Unix seconds. */
  readonly fundedUntil: bigint;
}

/**
 * Delegates COS to validators. A delegator shares the validator's rewards, and loses part of its COS if the validator
 * is slashed. To get the COS back, undelegate it, wait for the unbonding period, and withdraw it.
 *
 * Reads throw `CHAIN_REVERTED` if the contract rejects them, and pass on the provider's other errors. A method
 * that takes a receiver throws `NOT_A_RECEIVER` if it would lose the payment.
 *
 * @example
 * ```ts
 * const delegation = new DelegationClient(provider, deployment);
 * const [validator] = await delegation.validators();
 * await sendCall(signer, delegation.prepareDelegate(validator.address, parseEther("500")));
 * ```
 */
export class DelegationClient {
  /** The address of the `Delegation` contract. */
  readonly address: string;
  private readonly contract: BoundContract<DelegationAbi>;
  private readonly registry: BoundContract<ValidatorRegistryAbi>;
  private readonly cos: string;
  private readonly receivers: ReceiverFacts;

  /**
   * @param reader An ethers provider or signer for the home chain.
   * @param deployment The home chain's deployment, which must have `Delegation`, `ValidatorRegistry` and `COSToken`.
   */
  constructor(reader: ChainReader, deployment: ContractAddresses) {
    const batched = batchedReader(reader);
    const registry = deployment.contract("ValidatorRegistry").address;
    const errors = stakingErrors(DELEGATION);
    this.address = deployment.contract("Delegation").address;
    this.contract = new BoundContract(this.address, DELEGATION, batched, errors);
    this.registry = new BoundContract(registry, VALIDATOR_REGISTRY, batched, errors);
    this.cos = deployment.contract("COSToken").address;
    const own = { Delegation: this.address, ValidatorRegistry: registry, token: this.cos };
    this.receivers = { contracts: withContracts(own, deployment.known), payment: "token" };
  }

  /** Reads the unbonding period, and the limit and funding of the rewards. */
  async terms(): Promise<DelegationTerms> {
    const [unbondingSeconds, maxYearlyBps, rewardRate, fundedUntil] = await Promise.all([
      this.contract.constant("UNBONDING_SECONDS", []),
      this.contract.constant("MAX_YEARLY_BPS", []),
      this.contract.read("rewardRate", []),
      this.contract.read("emissionEnd", []),
    ]);
    return { unbondingSeconds, maxYearlyBps, rewardRate, fundedUntil };
  }

  /** Reads the pools of all registered validators. Only those with `isActive` are in the active set and earn rewards. */
  async validators(): Promise<readonly (ValidatorPool & { readonly isActive: boolean })[]> {
    const [all, active] = await Promise.all([
      this.registry.read("operators", []),
      this.registry.read("activeOperators", []),
    ]);
    const pools = await Promise.all([...all].map((validator) => this.pool(validator)));
    return pools.filter(({ opened }) => opened).map((pool) => ({ ...pool, isActive: active.includes(pool.address) }));
  }

  /** Reads one validator's pool. */
  async pool(validator: string): Promise<ValidatorPool> {
    const pool = await this.contract.read("poolOf", [validator]);
    const { opened, closed, bond, commissionBps, maxCommissionBps, index } = pool;
    const slashedBps = opened ? BPS - (index * BPS) / FULL_INDEX : 0n;
    return { address: validator, opened, closed, bond, commissionBps, maxCommissionBps, slashedBps };
  }

  /** Reads an account's delegation to a validator. All amounts are 0 if there is none. */
  async delegation(validator: string, delegator: string): Promise<Delegation> {
    const { shares, bond, reward, unbondings: count } = await this.contract.read("positionOf", [validator, delegator]);
    const all = Array.from({ length: Number(count) }, async (_, id) => {
      const [unbondingShares, amount, readyAt] = await this.contract.read("unbondingOf", [validator, delegator, id]);
      return unbondingShares === 0n ? [] : [{ id: BigInt(id), amount, readyAt }];
    });
    return { validator, shares, bond, reward, unbondings: (await Promise.all(all)).flat() };
  }

  /** Returns the address of the ecosystem vault, which funds the rewards. */
  ecosystemVault(): Promise<string> {
    return this.contract.constant("VAULT", []);
  }

  /** Returns true if part of the reward budget was left unpaid. See `prepareSweep`. */
  async hasUndistributed(): Promise<boolean> {
    return (await this.contract.read("undistributed", [])) > 0n;
  }

  /**
   * Prepares a call that delegates the sender's COS to a validator. It needs an approval unless it has a permit.
   *
   * @param amount The amount to delegate, in wei of COS.
   * @param permit A permit for the amount, with this contract as its spender.
   * @throws `CHAIN_REVERTED` with `ZeroBond` if the amount is 0.
   */
  prepareDelegate(validator: string, amount: bigint, permit?: Permit): PreparedCall {
    if (amount === 0n) throw this.contract.revert("ZeroBond", []);
    if (permit !== undefined) return this.contract.prepare("delegateWithPermit", [validator, amount, permit]);
    const approval = { kind: "erc20", token: this.cos, spender: this.address, amount } as const;
    return this.contract.prepare("delegate", [validator, amount], { approval });
  }

  /**
   * Prepares a call that starts unbonding all or part of the sender's delegation.
   *
   * @param held The sender's delegation, as returned by `delegation`.
   * @param amount The amount to undelegate, in wei of COS. The default is the whole delegation.
   * @returns The call, and the `amount` that it undelegates, which is rounded up to a whole number of shares.
   * @throws `CHAIN_REVERTED` with `ZeroShares` if there is nothing to undelegate, or with `SharesExceeded` if the amount
   *   exceeds the delegation.
   */
  async prepareUndelegate(held: Delegation, amount = held.bond): Promise<PreparedCall & { readonly amount: bigint }> {
    let shares = held.shares;
    let worth = held.bond;
    if (shares > 0n && amount !== held.bond) {
      const { index } = await this.contract.read("poolOf", [held.validator]);
      if (index === 0n) throw this.contract.revert("PoolFullySlashed", [held.validator]);
      shares = (amount * FULL_INDEX + index - 1n) / index;
      worth = (shares * index) / FULL_INDEX;
    }
    if (shares === 0n) throw this.contract.revert("ZeroShares", []);
    if (shares > held.shares) throw this.contract.revert("SharesExceeded", [shares, held.shares]);
    return { ...this.contract.prepare("undelegate", [held.validator, shares]), amount: worth };
  }

  /** Prepares a call that pays one of the sender's unbondings to `receiver`. It can be sent from the unbonding's `readyAt`. */
  prepareWithdraw(validator: string, unbondingId: bigint, receiver: string): PreparedCall {
    requireReceiver(receiver, this.receivers);
    return this.contract.prepare("withdraw", [validator, unbondingId, receiver]);
  }

  /** Prepares a call that pays the sender's reward from one validator to `receiver`. */
  prepareClaim(validator: string, receiver: string): PreparedCall {
    requireReceiver(receiver, this.receivers);
    return this.contract.prepare("claim", [validator, receiver]);
  }

  /** Prepares a call with which a validator changes its commission, in basis points. It can do so once in 24 hours. */
  prepareSetCommission(commissionBps: bigint): PreparedCall {
    return this.contract.prepare("setCommission", [commissionBps]);
  }

  /** Prepares a call that returns the unpaid part of the reward budget to the ecosystem vault. Anyone can send it. */
  prepareSweep(): PreparedCall {
    return this.contract.prepare("sweepUndistributed", []);
  }
}
