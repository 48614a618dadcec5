import type { ErrorCatalogue } from "./words";

/** Errors of `StakeGovernor`. */
export const GOVERNANCE_ERRORS: ErrorCatalogue = {
  InvalidValidator: ["the validators are not ascending, or include the voter", "sort them, and leave the voter out"],
  NoVotes: ["the account had no votes at the snapshot", "name its validators, or lock COS for later proposals"],
  ProposalTooLarge: ["a proposal has at most 32 calls and 16,384 bytes", "shorten it, or split it"],
  RulesFixed: ["a governor's rules never change", "deploy another governor, and have ADMIN give it the roles"],
  InvalidRules: ["a governor needs a voting period and an execution delay above 0", "correct its rules"],
  GovernorAlreadyCastVote: ["the account has voted on this proposal", "a vote cannot be changed"],
  GovernorAlreadyQueuedProposal: ["the proposal is queued already", "execute it after its delay"],
  GovernorDisabledDeposit: ["this governor takes no deposits", "send to another account"],
  GovernorInsufficientProposerVotes: ["the proposer has too few votes", "pledge COS, or have pledges delegated"],
  GovernorInvalidProposalLength: ["a proposal needs at least one call", "give each a target, a value and data"],
  GovernorInvalidSignature: ["the voter has not signed this ballot", "ask for a new signature"],
  GovernorInvalidVoteParams: ["the vote's parameters cannot be read", "encode the validators as address[]"],
  GovernorInvalidVoteType: ["this is no choice", "vote 0 against, 1 for, or 2 to abstain"],
  GovernorInvalidVotingPeriod: ["a vote needs a length", "correct the governor's rules"],
  GovernorLockedIgnore: ["the governor always calls this function directly", "leave it out"],
  GovernorMismatchedNonce: ["a call of this proposal was cancelled in the access manager", "propose it again"],
  GovernorNonexistentProposal: ["this governor has no such proposal", "check its id, calls and description"],
  GovernorOnlyExecutor: ["only an executed proposal makes this call", "propose it"],
  GovernorProposalQueueingFailed: ["the proposal got no time for its execution", "propose it again"],
  GovernorProposalQueueingNotRequired: ["the proposal needs no queue", "execute it"],
  GovernorRestrictedProposer: ["the description names another proposer", "send from that account"],
  GovernorUnableToCancel: [
    "a proposer cancels before the vote, and the guardian until the execution",
    "vote against it",
  ],
  GovernorUnexpectedProposalState: ["the proposal exists already, or is not at this step", "look at its state"],
  GovernorUnmetDelay: ["the proposal still waits", "execute it after its delay"],
};
