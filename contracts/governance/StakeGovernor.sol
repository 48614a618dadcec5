// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";
import {GovernorTimelockAccess} from "@openzeppelin/contracts/governance/extensions/GovernorTimelockAccess.sol";
import {Governor, IGovernor} from "@openzeppelin/contracts/governance/Governor.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {VestingFactory} from "../token/VestingFactory.sol";
import {IDelegation} from "../validators/IDelegation.sol";
import {GovernorRules, IStakeGovernor} from "./IStakeGovernor.sol";

/// @title StakeGovernor
/// @notice See `IStakeGovernor` and `DESIGN.md`. Votes are parts of the supply of COS, which fits 96 bits.
contract StakeGovernor is IStakeGovernor, GovernorTimelockAccess {
    using SafeERC20 for IERC20;

    /// @dev `votes` by `support`; the first two share a slot. `scheduled` has the calls that wait in the manager.
    struct Tally {
        uint96[3] votes;
        uint48 extendedTo;
        bool passing;
        Operation[] scheduled;
        mapping(address account => Ballot) ballots;
    }

    struct Ballot {
        bool voted;
        uint8 support;
        uint96 overridden;
    }

    /// @dev The manager numbers equal calls, so the nonce tells this one from a later one.
    struct Operation {
        bytes32 id;
        uint32 nonce;
    }

    uint8 private constant AGAINST = 0;
    uint8 private constant FOR = 1;
    uint8 private constant ABSTAIN = 2;
    uint64 private constant GUARDIAN_ROLE = 2;
    uint256 private constant MAX_EXTENSIONS = 3;
    /// @dev The access manager's `expiration`.
    uint256 private constant EXPIRY_SECONDS = 1 weeks;

    /// @notice The token of grants.
    IERC20 public immutable COS;
    /// @notice `COSStaking`.
    IVotes public immutable PLEDGES;
    /// @notice `Delegation`.
    IDelegation public immutable BONDS;
    /// @notice Creates the wallets of grants that vest.
    VestingFactory public immutable VESTINGS;

    GovernorRules private _rules;
    mapping(uint256 proposalId => Tally) private _tallies;

    constructor(
        string memory title,
        address manager,
        IVotes pledges,
        IDelegation bonds,
        VestingFactory vestings,
        GovernorRules memory given
    ) Governor(title) GovernorTimelockAccess(manager, given.delaySeconds) {
        if (given.voteSeconds == 0 || given.delaySeconds == 0 || given.odds == 0) revert InvalidRules();
        (COS, PLEDGES, BONDS, VESTINGS, _rules) = (bonds.COS(), pledges, bonds, vestings, given);
    }

    /// @inheritdoc IStakeGovernor
    function grant(
        address receiver,
        uint256 amount,
        uint64 vestingSeconds,
        string calldata purpose
    ) external onlyGovernance {
        address wallet = receiver;
        if (vestingSeconds != 0) wallet = VESTINGS.create(receiver, clock(), vestingSeconds, 0);
        emit GrantPaid(receiver, wallet, amount, vestingSeconds, purpose);
        COS.safeTransfer(wallet, amount);
    }

    /// @inheritdoc IStakeGovernor
    function rules() external view returns (GovernorRules memory) {
        return _rules;
    }

    /// @inheritdoc IStakeGovernor
    function proposalVotes(
        uint256 proposalId
    ) external view returns (uint256 againstVotes, uint256 forVotes, uint256 abstainVotes) {
        uint96[3] storage votes = _tallies[proposalId].votes;
        return (votes[AGAINST], votes[FOR], votes[ABSTAIN]);
    }

    /// @inheritdoc IStakeGovernor
    function ballotOf(
        uint256 proposalId,
        address account
    ) external view returns (bool voted, uint8 support, uint256 overridden) {
        Ballot storage ballot = _tallies[proposalId].ballots[account];
        return (ballot.voted, ballot.support, ballot.overridden);
    }

    /// @inheritdoc IGovernor
    function hasVoted(uint256 proposalId, address account) external view returns (bool) {
        return _tallies[proposalId].ballots[account].voted;
    }

    /// @inheritdoc IGovernor
    // solhint-disable-next-line func-name-mixedcase
    function COUNTING_MODE() external pure returns (string memory) {
        return "support=bravo&quorum=for,abstain&params=validators";
    }

    /// @inheritdoc Governor
    function state(uint256 proposalId) public view override returns (ProposalState current) {
        current = super.state(proposalId);
        if (current != ProposalState.Succeeded && current != ProposalState.Queued) return current;
        uint256 since = Math.max(proposalDeadline(proposalId), proposalEta(proposalId));
        if (block.timestamp >= since + EXPIRY_SECONDS) return ProposalState.Expired;
        IAccessManager manager = accessManager();
        Operation[] storage scheduled = _tallies[proposalId].scheduled;
        for (uint256 i = 0; i < scheduled.length; ++i) {
            bytes32 id = scheduled[i].id;
            if (manager.getSchedule(id) == 0 || manager.getNonce(id) != scheduled[i].nonce) {
                return ProposalState.Canceled;
            }
        }
    }

    /// @inheritdoc Governor
    function proposalDeadline(uint256 proposalId) public view override returns (uint256) {
        return Math.max(super.proposalDeadline(proposalId), _tallies[proposalId].extendedTo);
    }

    /// @notice `getVotes`, and the account's own bonds with the validators in `params`. Reverts with `InvalidValidator`.
    function getVotesWithParams(
        address account,
        uint256 timepoint,
        bytes memory params
    ) public view override returns (uint256 votes) {
        votes = getVotes(account, timepoint);
        address[] memory validators = _validatorsOf(account, params);
        for (uint256 i = 0; i < validators.length; ++i) {
            votes += BONDS.pastDelegationOf(validators[i], account, timepoint);
        }
    }

    /// @inheritdoc Governor
    function votingDelay() public view override returns (uint256) {
        return _rules.waitSeconds;
    }

    /// @inheritdoc Governor
    function votingPeriod() public view override returns (uint256) {
        return _rules.voteSeconds;
    }

    /// @inheritdoc Governor
    function proposalThreshold() public view override returns (uint256) {
        return _rules.threshold;
    }

    /// @inheritdoc Governor
    function quorum(uint256) public view override returns (uint256) {
        return _rules.quorum;
    }

    /// @inheritdoc Governor
    function clock() public view override returns (uint48) {
        return uint48(block.timestamp);
    }

    /// @inheritdoc Governor
    // solhint-disable-next-line func-name-mixedcase
    function CLOCK_MODE() public pure override returns (string memory) {
        return "mode=timestamp";
    }

    /// @notice Reverts with `RulesFixed`.
    function setBaseDelaySeconds(uint32) public pure override {
        revert RulesFixed();
    }

    /// @param weight The voter's pledges and pool. Its bonds are added here, so that each is read once.
    function _countVote(
        uint256 proposalId,
        address account,
        uint8 support,
        uint256 weight,
        bytes memory params
    ) internal override returns (uint256) {
        // Check
        Tally storage tally = _tallies[proposalId];
        Ballot storage ballot = tally.ballots[account];
        if (support > ABSTAIN) revert GovernorInvalidVoteType();
        if (ballot.voted) revert GovernorAlreadyCastVote(account);

        // Effect: no subtraction underflows, since bonds are rounded down and so add up to no more than their pool.
        (ballot.voted, ballot.support) = (true, support);
        weight -= ballot.overridden;
        uint256 snapshot = proposalSnapshot(proposalId);
        address[] memory validators = _validatorsOf(account, params);
        for (uint256 i = 0; i < validators.length; ++i) {
            uint96 bond = uint96(BONDS.pastDelegationOf(validators[i], account, snapshot));
            Ballot storage pool = tally.ballots[validators[i]];
            pool.overridden += bond;
            if (pool.voted) tally.votes[pool.support] -= bond;
            weight += bond;
        }
        if (weight == 0) revert NoVotes(account);
        tally.votes[support] += uint96(weight);
        return weight;
    }

    function _tallyUpdated(uint256 proposalId) internal override {
        Tally storage tally = _tallies[proposalId];
        bool passing = _quorumReached(proposalId) && _voteSucceeded(proposalId);
        if (passing == tally.passing) return;
        tally.passing = passing;
        uint256 answer = _rules.answerSeconds;
        uint256 end = Math.min(block.timestamp + answer, super.proposalDeadline(proposalId) + MAX_EXTENSIONS * answer);
        if (end <= proposalDeadline(proposalId)) return;
        tally.extendedTo = uint48(end);
        emit ProposalExtended(proposalId, uint64(end));
    }

    function _queueOperations(
        uint256 proposalId,
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        bytes32 descriptionHash
    ) internal override returns (uint48 eta) {
        eta = super._queueOperations(proposalId, targets, values, calldatas, descriptionHash);
        IAccessManager manager = accessManager();
        (, , bool[] memory withDelay) = proposalExecutionPlan(proposalId);
        for (uint256 i = 0; i < targets.length; ++i) {
            if (!withDelay[i]) continue;
            bytes32 id = manager.hashOperation(address(this), targets[i], calldatas[i]);
            _tallies[proposalId].scheduled.push(Operation(id, manager.getNonce(id)));
        }
    }

    function _getVotes(address account, uint256 timepoint, bytes memory) internal view override returns (uint256) {
        return PLEDGES.getPastVotes(account, timepoint) + BONDS.pastBondOf(account, timepoint);
    }

    function _quorumReached(uint256 proposalId) internal view override returns (bool) {
        uint96[3] storage votes = _tallies[proposalId].votes;
        return votes[FOR] + votes[ABSTAIN] >= _rules.quorum;
    }

    function _voteSucceeded(uint256 proposalId) internal view override returns (bool) {
        uint96[3] storage votes = _tallies[proposalId].votes;
        return votes[FOR] > uint256(_rules.odds) * votes[AGAINST];
    }

    function _validateCancel(uint256 proposalId, address caller) internal view override returns (bool) {
        (bool isGuardian, ) = accessManager().hasRole(GUARDIAN_ROLE, caller);
        return (isGuardian && _rules.guarded) || super._validateCancel(proposalId, caller);
    }

    function _validatorsOf(address account, bytes memory params) private pure returns (address[] memory validators) {
        if (params.length != 0) validators = abi.decode(params, (address[]));
        address previous = address(0);
        for (uint256 i = 0; i < validators.length; ++i) {
            if (validators[i] <= previous || validators[i] == account) revert InvalidValidator(validators[i]);
            previous = validators[i];
        }
    }
}
