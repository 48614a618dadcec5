// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IAdmission, Proposal} from "./IAdmission.sol";

/// @title Admission
/// @notice Implements the proposals and votes by which existing validators admit new ones. See `IAdmission`.
/// @dev The inheriting registry defines who is a candidate or a member, keeps `members` and `jailed` up to date, and
/// restricts who can admit by recovery.
abstract contract Admission is IAdmission {
    uint256 private constant BPS = 10_000;
    /// @dev The bounds of the admission threshold, in basis points of the electorate. Votes must exceed the
    /// threshold, so 5,000 requires a simple majority, 6,667 more than two thirds, and 9,999 unanimity.
    uint256 private constant MIN_ADMISSION_BPS = 5_000;
    uint256 private constant MAX_ADMISSION_BPS = 9_999;
    uint64 private constant MAX_VOTING_SECONDS = 90 days;
    /// @notice The smallest value of `electorate`. It prevents one or two remaining members from admitting their own
    /// accounts.
    uint256 public constant MIN_ELECTORATE = 4;

    /// @inheritdoc IAdmission
    uint256 public immutable ADMISSION_BPS;
    /// @inheritdoc IAdmission
    uint64 public immutable VOTING_SECONDS;

    /// @inheritdoc IAdmission
    uint256 public members;
    /// @inheritdoc IAdmission
    uint256 public jailed;

    mapping(address candidate => Proposal) private _proposals;
    /// @dev For each candidate and voter, the expiry time of the last proposal on which the voter voted. The expiry
    /// identifies a proposal, because each new proposal of a candidate expires later than the one before.
    mapping(address candidate => mapping(address voter => uint64 expiresAt)) private _votedIn;

    /// @dev Reverts with `AdmissionShareOutOfRange` or `VotingPeriodOutOfRange` if a parameter is out of range.
    /// @param admissionBps The share of the electorate that votes must exceed, from 5,000 to 9,999 basis points.
    /// @param votingSeconds How long a proposal stays open, from 1 second to 90 days.
    constructor(uint256 admissionBps, uint64 votingSeconds) {
        if (admissionBps < MIN_ADMISSION_BPS || admissionBps > MAX_ADMISSION_BPS) {
            revert AdmissionShareOutOfRange(admissionBps, MIN_ADMISSION_BPS, MAX_ADMISSION_BPS);
        }
        if (votingSeconds == 0 || votingSeconds > MAX_VOTING_SECONDS) {
            revert VotingPeriodOutOfRange(votingSeconds, 1, MAX_VOTING_SECONDS);
        }
        ADMISSION_BPS = admissionBps;
        VOTING_SECONDS = votingSeconds;
    }

    /// @inheritdoc IAdmission
    function propose() external {
        _requireCandidate(msg.sender);
        uint64 expiresAt = _proposals[msg.sender].expiresAt;
        if (block.timestamp < expiresAt) revert ProposalOpen(msg.sender, block.timestamp, expiresAt);
        _open(msg.sender);
    }

    /// @inheritdoc IAdmission
    function vote(address candidate) external {
        // Check
        if (!_isMember(msg.sender)) revert NotAMember(msg.sender);
        Proposal storage proposal = _openProposal(candidate);
        uint64 expiresAt = proposal.expiresAt;
        if (_votedIn[candidate][msg.sender] == expiresAt) revert VotedAlready(candidate, msg.sender);

        // Effect
        _votedIn[candidate][msg.sender] = expiresAt;
        proposal.voters.push(msg.sender);
        emit AdmissionVoted(candidate, msg.sender);
    }

    /// @inheritdoc IAdmission
    function admit(address candidate) external {
        _admit(candidate, votesNeeded(candidate));
    }

    /// @inheritdoc IAdmission
    function proposalOf(address candidate) external view returns (Proposal memory) {
        return _proposals[candidate];
    }

    /// @inheritdoc IAdmission
    function presentVotes(address candidate) public view returns (uint256 votes) {
        address[] storage voters = _proposals[candidate].voters;
        uint256 length = voters.length;
        for (uint256 i = 0; i < length; ++i) {
            if (_isMember(voters[i])) ++votes;
        }
    }

    /// @inheritdoc IAdmission
    function electorate() public view returns (uint256) {
        return Math.max(MIN_ELECTORATE, members + jailed);
    }

    /// @inheritdoc IAdmission
    function votesNeeded(address candidate) public view returns (uint256) {
        return _joinsWithoutVote(candidate) ? 0 : (ADMISSION_BPS * electorate()) / BPS + 1;
    }

    /// @inheritdoc IAdmission
    function recoveryVotesNeeded() public view returns (uint256) {
        // `MIN_ELECTORATE` does not apply, because the last one or two operators must be able to recover the set.
        uint256 operators = members + jailed;
        return operators == 0 ? 0 : operators / 3 + 1;
    }

    /// @dev Admits a candidate whose open proposal has at least `needed` votes from current members.
    function _admit(address candidate, uint256 needed) internal {
        // Check
        _openProposal(candidate);
        uint256 votes = presentVotes(candidate);
        if (votes < needed) revert TooFewVotes(candidate, votes, needed);

        // Effect
        emit AdmissionExecuted(candidate, votes, members);
        _enter(candidate);
    }

    function _open(address candidate) internal {
        uint64 expiresAt = uint64(block.timestamp) + VOTING_SECONDS;
        Proposal storage proposal = _proposals[candidate];
        proposal.expiresAt = expiresAt;
        delete proposal.voters;
        emit AdmissionProposed(candidate, expiresAt);
    }

    /// @dev Makes a candidate a member.
    function _enter(address candidate) internal virtual;

    function _isMember(address account) internal view virtual returns (bool);

    function _isCandidate(address account) internal view virtual returns (bool);

    function _joinsWithoutVote(address account) internal view virtual returns (bool);

    function _openProposal(address candidate) private view returns (Proposal storage proposal) {
        _requireCandidate(candidate);
        proposal = _proposals[candidate];
        uint64 expiresAt = proposal.expiresAt;
        if (block.timestamp >= expiresAt) revert ProposalExpired(candidate, block.timestamp, expiresAt);
    }

    function _requireCandidate(address account) private view {
        if (!_isCandidate(account)) revert NotACandidate(account);
    }
}
