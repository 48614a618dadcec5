import type { Rotation } from "../../protocol/crosschain/header";
import type { GameParameters } from "./games";
import type { LaneParameters } from "./lanes";
import type { RollupParameters } from "./layer2";
import type { PledgeParameters, RevenueParameters } from "./staking";
import type { TokenParameters } from "./token";
import type { DelegationParameters, RegistryParameters } from "./validators";

/** Seconds between scheduling and executing, by what is decided. */
export interface Delays {
  readonly admin: bigint;
  readonly lanes: bigint;
  readonly timelock: bigint;
}

/** The parameters of the core contracts on one chain. */
export interface CoreParameters {
  readonly network: string;
  readonly chainId: bigint;
  /** False on this machine only: a live network refuses well-known keys and weak sets. */
  readonly live: boolean;
  /** Changes all addresses: a second, independent deployment by the same deployer needs another one. */
  readonly salt: string;
  /** Smallest signer set that the gateway ever accepts. */
  readonly minSigners: bigint;
  /** Seconds for each signed rotation; those that were missed within seven days may come at once. */
  readonly rotationDelay: bigint;
  /** Seconds for which the set before stays valid. */
  readonly overlap: bigint;
  /** On the home chain only, where the validators and their deposits are. */
  readonly registry: RegistryParameters | undefined;
  /** On the home chain only. */
  readonly token: TokenParameters | undefined;
  /** On the home chain only, where COS is. */
  readonly pledges: PledgeParameters | undefined;
  /** On the home chain only, where COS is. */
  readonly delegation: DelegationParameters | undefined;
  /** On the home chain only, where the stakers are. */
  readonly revenue: RevenueParameters | undefined;
  /** On the home chain only, where their revenue is divided. */
  readonly games: GameParameters | undefined;
  /** On the home chain only, where COS and the games are. */
  readonly rollup: RollupParameters | undefined;
  /** First signer set; epoch 0 on the home chain, where the registry installs it. */
  readonly genesis: Rotation;
  readonly multisig: string;
  /** Allows a multisig without code: one key then has all that it decides. */
  readonly allowEoaMultisig: boolean;
  readonly guardian: string;
  readonly delays: Delays;
  /** Lanes to open before the hand-over; later ones need the multisig. */
  readonly lanes: readonly LaneParameters[];
  /** Blocks that a transaction must be deep before the next one is sent. */
  readonly confirmations: number;
  /** Milliseconds between two polls for a receipt. */
  readonly pollMs: number;
}
