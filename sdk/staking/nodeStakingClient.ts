import { NODE_STAKING, type NodeStakingAbi } from "../../protocol/abi/nodeStaking";
import { batchedReader } from "../chain/batchedReader";
import { BoundContract, type ChainReader, type ContractAddresses } from "../chain/boundContract";
import type { PreparedCall } from "../chain/preparedCall";
import { StakePoolClient, type OpenedPosition, type ReceiptLogs } from "./stakePoolClient";
import { stakingErrors } from "./stakingErrors";
import { withContracts } from "../receivers/receiverRule";

/** The kinds of node stakes, in the order of the contract's `NodeKind`. */
export const NODE_KINDS = ["cellular", "core"] as const;
/** On BSC, a cellular node is a stake of 1 BNB. A core node is a stake of 100 BNB, and is required to become a validator. */
export type NodeKind = (typeof NODE_KINDS)[number];

const NODE_STATES = ["held", "released", "withdrawn", "renewed", "slashed"] as const;
/**
 * The state of a node stake. It starts as `held`. If its owner leaves it idle after it has expired, it can be
 * `released`, which means that it no longer counts toward the cap but can still be withdrawn.
 */
export type NodeState = (typeof NODE_STATES)[number];

/** The price and availability of one kind of node stake. */
export interface NodeTerms {
  /** The amount to stake, in wei of the native token. */
  readonly price: bigint;
  /** The position's share of the rewards, relative to the pool's `totalWeight`. */
  readonly weight: bigint;
  /** The maximum number of nodes of this kind. */
  readonly cap: bigint;
  /** How many more can be staked, not counting the core nodes that are reserved for genesis operators. */
  readonly remaining: bigint;
  /** False for core nodes until `coreOpensAt` cellular nodes have been staked. */
  readonly isOpen: boolean;
  /** The total number of cellular node stakes that opens core nodes to everyone. */
  readonly coreOpensAt: bigint;
}

/**
 * Stakes the native token (BNB on BSC) for two years to earn COS. A position is called a node, but it is only a stake,
 * and there is no software to run.
 *
 * @example
 * ```ts
 * const nodes = new NodeStakingClient(provider, deployment);
 * const receipt = await sendCall(signer, await nodes.prepareStake("cellular"));
 * console.log(nodes.openedPosition(receipt)?.end);
 * ```
 */
export class NodeStakingClient extends StakePoolClient {
  private readonly contract: BoundContract<NodeStakingAbi>;

  /**
   * @param reader An ethers provider or signer for the home chain.
   * @param deployment The home chain's deployment, which must have `NodeStaking`.
   */
  constructor(reader: ChainReader, deployment: ContractAddresses) {
    const batched = batchedReader(reader);
    const { address } = deployment.contract("NodeStaking");
    const errors = stakingErrors(NODE_STAKING);
    super(address, batched, errors, withContracts({ NodeStaking: address }, deployment.known), "native");
    this.contract = new BoundContract(address, NODE_STAKING, batched, errors);
  }

  /** Reads the price and availability of a kind of node. */
  async terms(kind: NodeKind): Promise<NodeTerms> {
    const index = NODE_KINDS.indexOf(kind);
    const isCore = kind === "core";
    const [price, weight, cap, coreOpensAt, taken, reserved, isOpen] = await Promise.all([
      this.contract.constant("priceOf", [index]),
      this.contract.constant("weightOf", [index]),
      this.contract.constant(isCore ? "CORE_CAP" : "CELLULAR_CAP", []),
      this.contract.constant("CORE_OPENS_AT", []),
      this.contract.read("nodeCount", [index]),
      isCore ? this.contract.read("reservedCoreNodes", []) : 0n,
      !isCore || this.contract.read("coreOpen", []),
    ]);
    return { price, weight, cap, remaining: cap - taken - reserved, isOpen, coreOpensAt };
  }

  /** Returns how long a node stake is locked. It cannot be withdrawn early. */
  lockSeconds(): Promise<bigint> {
    return this.contract.constant("LOCK_SECONDS", []);
  }

  /** Returns the limit on the pool's rewards. Below a total weight of `floorWeight`, it pays proportionally less. */
  async rewardCap(): Promise<{ readonly floorWeight: bigint }> {
    return { floorWeight: await this.contract.constant("FLOOR_WEIGHT", []) };
  }

  /** Returns true if the deployment reserved a core node for this account. */
  isGenesisOperator(account: string): Promise<boolean> {
    return this.contract.constant("isGenesisOperator", [account]);
  }

  /** Returns whether a position is a cellular or a core node. */
  async kindOf(id: bigint): Promise<NodeKind> {
    return NODE_KINDS[Number(await this.contract.constant("kindOf", [id]))] as NodeKind;
  }

  /** Returns the state of a position. */
  async stateOf(id: bigint): Promise<NodeState> {
    return NODE_STATES[Number(await this.contract.read("stateOf", [id]))] as NodeState;
  }

  /**
   * Prepares a call that stakes a node for the sender. Its `value` is the node's price.
   *
   * @param rewardsUntil Makes the call revert unless rewards are funded until this time, in Unix seconds.
   */
  async prepareStake(kind: NodeKind, rewardsUntil = 0n): Promise<PreparedCall> {
    const index = NODE_KINDS.indexOf(kind);
    const value = await this.contract.constant("priceOf", [index]);
    return this.contract.prepare("pledge", [index, rewardsUntil], { value });
  }

  /**
   * Prepares a call that moves the principal of an expired node into a new position. Only the owner can send it. The
   * old position's reward must be claimed separately.
   *
   * @param rewardsUntil Makes the call revert unless rewards are funded until this time, in Unix seconds.
   */
  prepareRenew(id: bigint, rewardsUntil = 0n): PreparedCall {
    return this.contract.prepare("repledge", [id, rewardsUntil]);
  }

  /** Returns the position that a mined transaction created in this pool, or undefined if it created none. */
  openedPosition({ logs }: ReceiptLogs): OpenedPosition | undefined {
    const [event] = this.contract.events("NodePledged", logs);
    return event && { id: event.position, end: event.end };
  }

  protected totalStaked(): Promise<bigint> {
    return this.contract.read("totalPrincipal", []);
  }
}
