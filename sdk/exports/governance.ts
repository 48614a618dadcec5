/**
 * Creates governance proposals and grants, votes on them, and executes them. `GovernanceClient` reads proposals and
 * prepares calls, which `sendCall` sends.
 *
 * @packageDocumentation
 */
export { descriptionText } from "../../protocol/apps/governance/proposal";
export { decodeRevert } from "../chain/preparedCall";
export { sendCall } from "../chain/sendCall";
export { GovernanceClient } from "../governance/governanceClient";
export type { ProposalCall, ProposalContent, ProposalState, Support } from "../../protocol/apps/governance/proposal";
export type { ChainReader, ContractAddresses } from "../chain/boundContract";
export type { PreparedCall } from "../chain/preparedCall";
export type { GovernorRules, Grant, Proposal, ProposalStatus, VotingPower } from "../governance/governanceTypes";
