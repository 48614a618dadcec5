import type { ErrorCatalogue } from "../../contractErrors/explanation";

/** Errors of `StakeGovernor`. */
export const GOVERNANCE_ERRORS: ErrorCatalogue = {
  InvalidValidator: [
    "the validator list is not in ascending order, or includes the voter",
    "sort the list, and leave the voter out",
  ],
  NoVotes: [
    "the account had no voting power at the proposal's snapshot",
    "stake or delegate COS to vote on later proposals",
  ],
  ValidatorRemoved: [
    "a validator that was slashed or has left cannot vote or propose",
    "delegate the votes of your staked COS to another account",
  ],
  ProposerHasLiveProposal: [
    "an account can have only one open proposal",
    "wait until your proposal is executed, defeated, cancelled or expired",
  ],
  ProposerVotesTooRecent: [
    "the account reached the proposal threshold too recently",
    "keep your voting power, and try again after the voting delay",
  ],
  ProposalTooLarge: ["the proposal exceeds the limit of 32 calls or 16,384 bytes", "shorten it, or split it"],
  RulesFixed: [
    "a governor's voting rules cannot be changed",
    "deploy a new governor, and have ADMIN grant it the roles",
  ],
  InvalidRules: [
    "a governor needs a voting delay, a voting period and an execution delay above 0",
    "correct its rules",
  ],
  GovernorAlreadyCastVote: ["the account has already voted on this proposal", "a vote cannot be changed"],
  GovernorAlreadyQueuedProposal: ["the proposal is already queued", "execute it after its delay"],
  GovernorDisabledDeposit: ["this governor does not accept deposits", "send to another account"],
  GovernorInsufficientProposerVotes: [
    "the proposer has too few votes",
    "stake COS, or ask other stakers to delegate their votes to you",
  ],
  GovernorInvalidProposalLength: [
    "a proposal needs at least one call",
    "provide a target, a value and calldata for each call",
  ],
  GovernorInvalidSignature: ["the voter has not signed this ballot", "ask for a new signature"],
  GovernorInvalidVoteParams: ["the vote's parameters cannot be decoded", "encode the validators as address[]"],
  GovernorInvalidVoteType: ["the vote type is invalid", "use 0 for against, 1 for in favor, or 2 to abstain"],
  GovernorInvalidVotingPeriod: ["the voting period must be above 0", "correct the governor's rules"],
  GovernorLockedIgnore: ["the governor always calls this function directly", "leave it out"],
  GovernorMismatchedNonce: ["a call of this proposal was cancelled in the access manager", "propose it again"],
  GovernorNonexistentProposal: ["this governor has no such proposal", "check its id, calls and description"],
  GovernorOnlyExecutor: ["only a governance proposal can make this call", "submit the call as a proposal"],
  GovernorProposalQueueingFailed: ["the proposal could not be queued", "propose it again"],
  GovernorProposalQueueingNotRequired: ["the proposal does not need to be queued", "execute it directly"],
  GovernorRestrictedProposer: [
    "the description restricts the proposal to a different proposer",
    "send from that account",
  ],
  GovernorUnableToCancel: [
    "while its proposer meets the threshold, only the proposer (before voting starts) or the guardian can cancel a proposal",
    "vote against it instead",
  ],
  GovernorUnexpectedProposalState: [
    "the proposal already exists, or its state does not allow this action",
    "check the proposal's state",
  ],
  GovernorUnmetDelay: ["the proposal's execution delay has not passed yet", "execute it after the delay"],
};
