import type { Rotation } from "../../protocol/crosschain/header";
import type { GameParameters } from "./games";
import type { LaneParameters } from "./lanes";
import type { RollupParameters } from "./layer2";
import type { CosStakingParameters, RevenueParameters } from "./staking";
import type { TokenParameters } from "./token";
import type { DelegationParameters, RegistryParameters } from "./validators";

/** The delays between scheduling and executing a restricted call, in seconds, for each kind of operation. */
export interface Delays {
  readonly admin: bigint;
  readonly lanes: bigint;
  readonly timelock: bigint;
}

/** The parameters of the core contracts on one chain. */
export interface CoreParameters {
  readonly network: string;
  readonly chainId: bigint;
  /**
   * True for every network except a local one. On a live network, validation rejects publicly known keys and signer
   * sets that are too small.
   */
  readonly live: boolean;
  /**
   * The base of all CREATE2 salts, so changing it changes every contract address. A second, independent deployment by
   * the same deployer needs a different salt.
   */
  readonly salt: string;
  /** The minimum size of a signer set that the gateway accepts. */
  readonly minSigners: bigint;
  /**
   * The gateway's rate limit on signed rotations of the signer set, in seconds per rotation. Unused time accumulates
   * for up to seven days, so several missed rotations can be installed at once.
   */
  readonly rotationDelay: bigint;
  /** The number of seconds for which the previous signer set stays valid after a rotation. */
  readonly overlap: bigint;
  /** The parameters of the validator registry and the validators' collateral. Set only on the home chain. */
  readonly registry: RegistryParameters | undefined;
  /** The parameters of the COS token's vesting and release schedule. Set only on the home chain. */
  readonly token: TokenParameters | undefined;
  /** The parameters of COS staking. Set only on the home chain. */
  readonly cosStaking: CosStakingParameters | undefined;
  /** The parameters for delegating COS to validators. Set only on the home chain. */
  readonly delegation: DelegationParameters | undefined;
  /** The parameters for sharing revenue with stakers. Set only on the home chain. */
  readonly revenue: RevenueParameters | undefined;
  /** The parameters of the game contracts. Set only on the home chain, where game revenue is shared. */
  readonly games: GameParameters | undefined;
  /** The parameters of the layer 2 rollup. Set only on the home chain, which has COS and the games. */
  readonly rollup: RollupParameters | undefined;
  /**
   * The gateway's initial signer set. On the home chain its epoch is 0, because the validator registry installs the
   * first set there.
   */
  readonly genesis: Rotation;
  readonly multisig: string;
  /**
   * Allows the multisig and the security council to be controlled by a single private key, as an externally owned
   * account (EOA) or as a Safe with a threshold of 1.
   */
  readonly allowEoaMultisig: boolean;
  readonly guardian: string;
  /** The security council, which can cancel any scheduled call and revoke the guardian for two years. */
  readonly council: string;
  readonly delays: Delays;
  /** The lanes to open before the handover. After it, only the multisig can open lanes. */
  readonly lanes: readonly LaneParameters[];
  /** The number of confirmations that a transaction needs before the next one is sent. */
  readonly confirmations: number;
  /** The interval between polls for a transaction receipt, in milliseconds. */
  readonly pollMs: number;
}
