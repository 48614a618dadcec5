// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice The voting rules of the governor. They are fixed at deployment.
/// @param threshold Voting power that an account needs to make a proposal, in wei of COS. Its staked COS counts, and
/// for a validator also all COS delegated to it.
/// @param quorum Voting power that must vote for a proposal or abstain, in wei of COS.
/// @param votingDelaySeconds Voting delay: the time from a proposal to its snapshot, after which voting begins.
/// @param votingPeriodSeconds Voting period, without extensions.
/// @param extensionSeconds Minimum voting time that remains after a vote changes the outcome. The deadline is extended
/// when necessary, by at most three times this value in total.
/// @param delaySeconds Time from queueing to execution. The access manager may require a longer delay for a call.
struct GovernorRules {
    uint96 threshold;
    uint96 quorum;
    uint32 votingDelaySeconds;
    uint32 votingPeriodSeconds;
    uint32 extensionSeconds;
    uint32 delaySeconds;
}

/// @title Governor for staked and delegated COS
/// @notice The functions that `StakeGovernor` adds to OpenZeppelin's `IGovernor`. A proposal passes if it reaches the
/// quorum and has more votes for it than against it. Members of the GUARDIAN role and the security council can cancel
/// any proposal until it is executed.
///
/// Each account votes once, with its voting power at the proposal's snapshot. Voting power has two sources. The first
/// is COS staked in `COSStaking` by stakers who chose the account as their voting delegate. The second applies only to
/// validators: all COS bonded to the validator in `Delegation`. A delegator who has bonded COS there can override its
/// validators by passing their addresses as `params`, encoded as `abi.encode(address[])` in ascending order. Its
/// delegations then count for its own choice instead of theirs, regardless of who voted first. A validator that was
/// slashed or has left permanently cannot vote or propose, but its delegators can still vote with their delegations.
///
/// An account can have one live proposal, meaning one that is pending, active, succeeded or queued. To propose, it must
/// meet the threshold both now and just before the latest checkpoint. Checkpoints are the Unix times that are multiples
/// of the voting delay. Anyone can cancel a live proposal while its proposer is below the threshold.
///
/// A proposal expires one week after it could first be queued, or one week after it could first be executed. A queued
/// proposal counts as cancelled if one of its calls was cancelled in the access manager.
/// @dev Times are Unix seconds. `support` is 0 for against, 1 for in favor, and 2 for abstain. Source: COS paper 7.4
/// and 9, QOS paper 3.3.2, CHAOS paper 3.2.3.
interface IStakeGovernor {
    /// @notice Emitted when a late vote changes the outcome, and voting is extended until `extendedDeadline`.
    event ProposalExtended(uint256 indexed proposalId, uint64 extendedDeadline);
    /// @notice Emitted when a grant is paid. `wallet` received the COS. It is the receiver itself, or the receiver's
    /// new `Vesting` wallet if the grant vests.
    event GrantPaid(address indexed receiver, address wallet, uint256 amount, uint64 vestingSeconds, string purpose);

    /// @notice The validators in `params` are not in ascending order, or include the voter. A validator's own
    /// delegation is already part of its voting power.
    error InvalidValidator(address validator);
    /// @notice The account had no voting power at the snapshot. A delegator can vote again with its validators in
    /// `params`.
    error NoVotes(address account);
    /// @notice The account is a validator that was slashed or has left permanently, so it cannot vote.
    error ValidatorRemoved(address account);
    /// @notice The proposer must wait until its proposal `proposalId` is executed, defeated, cancelled or expired.
    error ProposerHasLiveProposal(address proposer, uint256 proposalId);
    /// @notice The proposer reached the threshold only after the latest checkpoint. It can propose from the Unix time
    /// `earliest` if it keeps its voting power.
    error ProposerVotesTooRecent(address proposer, uint256 earliest);
    /// @notice The proposal has more than 32 calls, or its calldata and description together exceed 16,384 bytes.
    error ProposalTooLarge(uint256 calls, uint256 size);
    /// @notice The voting rules cannot be changed. Deploy a new governor instead.
    error RulesFixed();
    /// @notice The constructor was given a voting delay, a voting period or an execution delay of zero.
    error InvalidRules();

    /// @notice Pays a grant from the governor's own COS balance. Only an executed proposal can call this.
    /// @dev Reverts with `GovernorOnlyExecutor` for any other caller, and with `ERC20InsufficientBalance` if the
    /// balance is too low.
    /// @param amount Wei of COS.
    /// @param vestingSeconds Zero to pay immediately. Otherwise the COS goes to a new `Vesting` wallet, which releases
    /// it linearly over this time.
    /// @param purpose A description of the grant, which is only logged.
    function grant(address receiver, uint256 amount, uint64 vestingSeconds, string calldata purpose) external;

    /// @notice Returns the voting rules.
    function rules() external view returns (GovernorRules memory);

    /// @notice Returns the ID of the account's pending, active, succeeded or queued proposal, or 0 if it has none.
    function liveProposalOf(address proposer) external view returns (uint256 proposalId);

    /// @notice Returns true if the proposal is live and `account` can cancel it now.
    /// @dev Reverts with `GovernorNonexistentProposal` for an unknown ID.
    function canCancel(uint256 proposalId, address account) external view returns (bool);

    /// @notice Returns true if the account is a validator whose delegation pool is closed, because it was slashed or
    /// has left permanently. `getVotes` then returns zero for it, even for times before the pool was closed.
    function isRemovedValidator(address account) external view returns (bool);

    /// @notice Returns the current vote counts of a proposal in wei of COS, after all overrides by delegators.
    function proposalVotes(
        uint256 proposalId
    ) external view returns (uint256 againstVotes, uint256 forVotes, uint256 abstainVotes);

    /// @notice Returns how an account has voted on a proposal.
    /// @return voted True if the account has voted.
    /// @return support The account's choice, if it has voted.
    /// @return overridden For a validator, the wei of delegated COS whose owners have voted themselves.
    function ballotOf(
        uint256 proposalId,
        address account
    ) external view returns (bool voted, uint8 support, uint256 overridden);
}
