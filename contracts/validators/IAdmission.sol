// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice A candidate's request to be admitted as a validator.
/// @param expiresAt The Unix time at which the proposal expires, or 0 if the account never had one.
/// @param voters The operators that voted for it, including any that are no longer members.
struct Proposal {
    uint64 expiresAt;
    address[] voters;
}

/// @title Validator admission
/// @notice Lets the existing validators vote on admitting new ones. A candidate is an operator that has registered and
/// is waiting for admission. A member is an admitted operator that is in the active set or on standby.
///
/// Each member has one vote, and can only vote in favor. A vote counts only if the voter is a member when `admit` is
/// called. The threshold is a share of the electorate, which consists of the members and the jailed operators, so
/// jailing an opponent does not help a candidate.
///
/// If too few members can vote, the `ADMIN` role can admit a candidate for which more than a third of the operators
/// have voted. See `admitByRecovery`.
/// @dev Source: COS paper (admission by more than half). A threshold below the gateway's quorum of two thirds lets
/// fewer validators than a quorum admit their own accounts until they have one.
interface IAdmission {
    /// @notice Emitted when a proposal to admit `candidate` opens. It expires at the Unix time `expiresAt`.
    event AdmissionProposed(address indexed candidate, uint64 expiresAt);
    /// @notice Emitted when a member votes for a candidate.
    event AdmissionVoted(address indexed candidate, address indexed voter);
    /// @notice Emitted when a candidate is admitted.
    /// @param votes The number of votes that counted.
    /// @param members The number of members before the admission.
    event AdmissionExecuted(address indexed candidate, uint256 votes, uint256 members);

    /// @notice The admission threshold given at deployment is outside `min` to `max` basis points.
    error AdmissionShareOutOfRange(uint256 bps, uint256 min, uint256 max);
    /// @notice The voting period given at deployment is outside `min` to `max` seconds.
    error VotingPeriodOutOfRange(uint256 duration, uint256 min, uint256 max);
    /// @notice The account is neither in the active set nor on standby.
    error NotAMember(address account);
    /// @notice The account is not waiting for admission.
    error NotACandidate(address account);
    /// @notice The candidate's previous proposal is still open. A new one can be opened from `expiresAt`.
    error ProposalOpen(address candidate, uint256 timestamp, uint256 expiresAt);
    /// @notice The proposal has expired. The candidate can open a new one with `propose`.
    error ProposalExpired(address candidate, uint256 timestamp, uint256 expiresAt);
    /// @notice The member has already voted on this proposal.
    error VotedAlready(address candidate, address voter);
    /// @notice The candidate does not have enough votes from current members.
    error TooFewVotes(address candidate, uint256 votes, uint256 needed);

    /// @notice Opens a new admission proposal for the caller after its previous one has expired. Earlier votes do not
    /// carry over. Only a candidate can call this.
    /// @dev Reverts with `NotACandidate` for any other caller, and with `ProposalOpen` if the previous proposal has not
    /// expired.
    function propose() external;

    /// @notice Votes to admit a candidate. Only a member can call this, once per proposal.
    /// @dev Reverts with `NotAMember` or `VotedAlready` if the caller cannot vote, and with `NotACandidate` or
    /// `ProposalExpired` if `candidate` has no open proposal.
    function vote(address candidate) external;

    /// @notice Admits a candidate that has enough votes. Anyone can call this.
    /// @dev Reverts with `NotACandidate` or `ProposalExpired` if there is no open proposal, and with `TooFewVotes` if
    /// `presentVotes` is less than `votesNeeded`.
    function admit(address candidate) external;

    /// @notice Admits a candidate for which more than a third of the operators have voted. It repairs a validator set
    /// that cannot reach the normal threshold, for example after a quorum was slashed or has stopped signing. Requires
    /// the `ADMIN` role, so the call must be scheduled and the security council can cancel it.
    /// @dev The proposal must be open when the call is executed. The role's delay can be longer than `VOTING_SECONDS`,
    /// in which case the candidate calls `propose` again, and the members vote, shortly before the execution. Reverts
    /// with `NotACandidate` or `ProposalExpired` if there is no open proposal, and with `TooFewVotes` if `presentVotes`
    /// is less than `recoveryVotesNeeded`.
    function admitByRecovery(address candidate) external;

    /// @notice Returns the number of current members, which excludes inactive, closed and slashed operators.
    function members() external view returns (uint256);

    /// @notice Returns the number of operators that were jailed for downtime, and have not returned or been closed or
    /// slashed since.
    function jailed() external view returns (uint256);

    /// @notice Returns the candidate's latest proposal. All fields are zero if it never had one.
    function proposalOf(address candidate) external view returns (Proposal memory);

    /// @notice Returns the number of voters on the candidate's latest proposal that are currently members.
    function presentVotes(address candidate) external view returns (uint256);

    /// @notice Returns the number of operators to which the admission threshold is applied. This is `members`
    /// plus `jailed`, and at least 4.
    function electorate() external view returns (uint256);

    /// @notice Returns the smallest number of votes that exceeds `ADMISSION_BPS` of the electorate, or 0 if `candidate`
    /// is a genesis operator that can currently join without a vote. See `IValidatorRegistry.register`.
    function votesNeeded(address candidate) external view returns (uint256);

    /// @notice Returns the number of votes that `admitByRecovery` requires. This is the smallest number that exceeds a
    /// third of `members` plus `jailed`, or 0 if both are zero.
    function recoveryVotesNeeded() external view returns (uint256);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the share of the electorate that a candidate's votes must exceed, in basis points.
    function ADMISSION_BPS() external view returns (uint256);

    /// @notice Returns the number of seconds for which a proposal stays open.
    function VOTING_SECONDS() external view returns (uint64);
}
