// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice A governor's rules, which never change.
/// @param threshold Wei of COS with which a proposer must vote: its pledges and, as a validator, its pool.
/// @param quorum Wei of COS that must vote for a proposal or abstain.
/// @param waitSeconds From a proposal until its snapshot, after which voting begins.
/// @param voteSeconds Length of a vote without extensions.
/// @param answerSeconds Time that is left after a change of the outcome. A vote grows by three times this at most.
/// @param delaySeconds From queueing until execution; the access manager may ask for more.
/// @param odds A proposal passes if for > `odds` · against.
/// @param guarded True if the role GUARDIAN may cancel any proposal.
struct GovernorRules {
    uint96 threshold;
    uint96 quorum;
    uint32 waitSeconds;
    uint32 voteSeconds;
    uint32 answerSeconds;
    uint32 delaySeconds;
    uint8 odds;
    bool guarded;
}

/// @title Governance by locked COS
/// @notice The additions of `StakeGovernor` to OpenZeppelin's `IGovernor`. Times are Unix seconds, and `support` is 0 against,
/// 1 for, 2 abstain. An account votes once, with the pledges that are delegated to it and, as a validator, with its
/// pool, as of the snapshot. A delegator passes its validators as `params`, `abi.encode(address[])` in ascending order,
/// and so takes its own bonds out of their votes, whoever voted first. A proposal expires a week after it could first
/// be queued or executed. While it is queued it counts as cancelled if the access manager has cancelled one of its
/// calls. Source: COS paper 7.4 and 9, QOS paper 3.3.2, CHAOS paper 3.2.3.
interface IStakeGovernor {
    /// @dev The outcome has changed, and the vote now ends at `extendedDeadline`.
    event ProposalExtended(uint256 indexed proposalId, uint64 extendedDeadline);
    /// @dev `wallet` has received the COS: the receiver itself, or its new `Vesting` wallet.
    event GrantPaid(address indexed receiver, address wallet, uint256 amount, uint64 vestingSeconds, string purpose);

    /// @dev The validators are not ascending, or the voter is among them: its pool includes its own bond.
    error InvalidValidator(address validator);
    /// @dev Nothing was counted, so the account can still vote, with its validators.
    error NoVotes(address account);
    /// @dev A proposal has at most 32 calls, and 16,384 bytes of their data and its description together.
    error ProposalTooLarge(uint256 calls, uint256 size);
    error RulesFixed();
    /// @dev A vote or a delay of no length, or odds of 0.
    error InvalidRules();

    /// @notice Pays a grant from this contract's COS. Only as a call of an executed proposal. Reverts with
    /// `GovernorOnlyExecutor`, and with the token's errors.
    /// @param vestingSeconds 0 pays at once. Otherwise a new `Vesting` wallet releases the amount evenly from now on.
    function grant(address receiver, uint256 amount, uint64 vestingSeconds, string calldata purpose) external;

    /// @notice The rules.
    function rules() external view returns (GovernorRules memory);

    /// @notice Wei of COS that count now, after all overrides.
    function proposalVotes(
        uint256 proposalId
    ) external view returns (uint256 againstVotes, uint256 forVotes, uint256 abstainVotes);

    /// @notice An account's part in a vote.
    /// @return voted True once it has voted.
    /// @return support Its choice, if it has voted.
    /// @return overridden Wei of COS in its pool whose delegators have voted themselves.
    function ballotOf(
        uint256 proposalId,
        address account
    ) external view returns (bool voted, uint8 support, uint256 overridden);
}
