/**
 * Stakes COS (`COSStakingClient`), stakes BNB in cellular and core nodes (`NodeStakingClient`), and delegates COS to
 * validators (`DelegationClient`). The clients read positions and prepare calls, which `sendCall` sends.
 *
 * @packageDocumentation
 */
export { decodeRevert } from "../chain/preparedCall";
export { sendCall } from "../chain/sendCall";
export { COSStakingClient } from "../staking/cosStakingClient";
export { DelegationClient } from "../staking/delegationClient";
export { NODE_KINDS, NodeStakingClient } from "../staking/nodeStakingClient";
export { NEVER, StakePoolClient } from "../staking/stakePoolClient";
export type { ChainReader, ContractAddresses } from "../chain/boundContract";
export type { Permit, PreparedCall } from "../chain/preparedCall";
export type { LockPeriod, StakeOptions } from "../staking/cosStakingClient";
export type { Delegation, DelegationTerms, Unbonding, ValidatorPool } from "../staking/delegationClient";
export type { NodeKind, NodeState, NodeTerms } from "../staking/nodeStakingClient";
export type { OpenedPosition, PoolState, StakePosition } from "../staking/stakePoolClient";
