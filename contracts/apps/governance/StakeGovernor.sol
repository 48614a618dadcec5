// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IAccessManager} from "@openzeppelin/contracts/access/manager/IAccessManager.sol";
import {GovernorTimelockAccess} from "@openzeppelin/contracts/governance/extensions/GovernorTimelockAccess.sol";
import {Governor, IGovernor} from "@openzeppelin/contracts/governance/Governor.sol";
import {IVotes} from "@openzeppelin/contracts/governance/utils/IVotes.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ICouncilAccessManager} from "../../access/ICouncilAccessManager.sol";
import {VestingFactory} from "../../token/VestingFactory.sol";
import {IDelegation} from "../../validators/IDelegation.sol";
import {GovernorRules, IStakeGovernor} from "./IStakeGovernor.sol";

/// @title StakeGovernor
/// @notice The on-chain governor. Voting power comes from staked COS and from COS delegated to validators. See
/// `IStakeGovernor`.
/// @dev Vote counts are stored in 96 bits, which is enough for the whole supply of COS.
contract StakeGovernor is IStakeGovernor, GovernorTimelockAccess {
    using SafeERC20 for IERC20;

    /// @dev The vote counts of a proposal. Creating the proposal writes the first storage slot, so the first vote for
    /// or against costs no more than later ones. `scheduled` lists the calls that are queued in the access manager.
    struct Tally {
        uint96 againstVotes;
        uint96 forVotes;
        uint48 deadline;
        bool passing;
        uint96 abstainVotes;
        Operation[] scheduled;
        mapping(address account => Ballot) ballots;
    }

    struct Ballot {
        bool voted;
        uint8 support;
        uint96 overridden;
    }

    /// @dev A call that is scheduled in the access manager. The nonce distinguishes it from a later, identical call.
    struct Operation {
        bytes32 id;
        uint32 nonce;
    }

    uint8 private constant AGAINST = 0;
    uint8 private constant FOR = 1;
    uint8 private constant ABSTAIN = 2;
    uint64 private constant GUARDIAN_ROLE = 2;
    uint256 private constant MAX_EXTENSIONS = 3;
    /// @dev `cancel` takes all calls of a proposal as arguments, so they must fit into one transaction. Without these
    /// limits, a contract could generate a proposal that is too large to cancel.
    uint256 private constant MAX_CALLS = 32;
    uint256 private constant MAX_BYTES = 16_384;
    /// @dev Time after which a successful proposal expires if it is not queued, or is executable but not executed. It
    /// equals the access manager's `expiration`.
    uint256 private constant EXPIRY_SECONDS = 1 weeks;

    /// @notice The COS token, in which grants are paid.
    IERC20 public immutable COS;
    /// @notice The `COSStaking` contract, which provides the voting power of staked COS.
    IVotes public immutable PLEDGES;
    /// @notice The `Delegation` contract, which provides the voting power of COS delegated to validators.
    IDelegation public immutable BONDS;
    /// @notice The factory that creates a vesting wallet for each grant that vests.
    VestingFactory public immutable VESTINGS;

    uint96 private immutable THRESHOLD;
    uint96 private immutable QUORUM;
    uint32 private immutable VOTING_DELAY_SECONDS;
    uint32 private immutable VOTING_PERIOD_SECONDS;
    uint32 private immutable EXTENSION_SECONDS;

    mapping(uint256 proposalId => Tally) private _tallies;
    mapping(address proposer => uint256 proposalId) private _latestProposals;

    constructor(
        address manager,
        IVotes pledges,
        IDelegation bonds,
        VestingFactory vestings,
        GovernorRules memory given
    ) Governor("COS governor") GovernorTimelockAccess(manager, given.delaySeconds) {
        if (given.votingDelaySeconds == 0 || given.votingPeriodSeconds == 0 || given.delaySeconds == 0) {
            revert InvalidRules();
        }
        (COS, PLEDGES, BONDS, VESTINGS) = (bonds.COS(), pledges, bonds, vestings);
        (THRESHOLD, QUORUM) = (given.threshold, given.quorum);
        (VOTING_DELAY_SECONDS, VOTING_PERIOD_SECONDS, EXTENSION_SECONDS) = (
            given.votingDelaySeconds,
            given.votingPeriodSeconds,
            given.extensionSeconds
        );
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
        uint32 delay = baseDelaySeconds();
        return GovernorRules(THRESHOLD, QUORUM, VOTING_DELAY_SECONDS, VOTING_PERIOD_SECONDS, EXTENSION_SECONDS, delay);
    }

    /// @inheritdoc IStakeGovernor
    function proposalVotes(
        uint256 proposalId
    ) external view returns (uint256 againstVotes, uint256 forVotes, uint256 abstainVotes) {
        Tally storage tally = _tallies[proposalId];
        return (tally.againstVotes, tally.forVotes, tally.abstainVotes);
    }

    /// @inheritdoc IStakeGovernor
    function ballotOf(
        uint256 proposalId,
        address account
    ) external view returns (bool voted, uint8 support, uint256 overridden) {
        Ballot storage ballot = _tallies[proposalId].ballots[account];
        return (ballot.voted, ballot.support, ballot.overridden);
    }

    /// @inheritdoc IStakeGovernor
    function canCancel(uint256 proposalId, address account) external view returns (bool) {
        return _isLive(proposalId) && _validateCancel(proposalId, account);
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

    /// @inheritdoc IStakeGovernor
    function liveProposalOf(address proposer) public view returns (uint256 proposalId) {
        proposalId = _latestProposals[proposer];
        return proposalId != 0 && _isLive(proposalId) ? proposalId : 0;
    }

    /// @inheritdoc IStakeGovernor
    function isRemovedValidator(address account) public view returns (bool) {
        return BONDS.poolOf(account).closed;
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
        return _tallies[proposalId].deadline;
    }

    /// @notice Returns `getVotes` plus the COS that the account has delegated to the validators listed in `params`, or
    /// zero for a removed validator.
    /// @dev Reverts with `InvalidValidator` if the list is not ascending or contains the account itself.
    function getVotesWithParams(
        address account,
        uint256 timepoint,
        bytes memory params
    ) public view override returns (uint256 votes) {
        if (isRemovedValidator(account)) return 0;
        votes = getVotes(account, timepoint);
        address[] memory validators = _validatorsOf(account, params);
        for (uint256 i = 0; i < validators.length; ++i) {
            votes += BONDS.pastDelegationOf(validators[i], account, timepoint);
        }
    }

    /// @inheritdoc Governor
    function votingDelay() public view override returns (uint256) {
        return VOTING_DELAY_SECONDS;
    }

    /// @inheritdoc Governor
    function votingPeriod() public view override returns (uint256) {
        return VOTING_PERIOD_SECONDS;
    }

    /// @inheritdoc Governor
    function proposalThreshold() public view override returns (uint256) {
        return THRESHOLD;
    }

    /// @inheritdoc Governor
    function quorum(uint256) public view override returns (uint256) {
        return QUORUM;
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

    /// @notice Always reverts with `RulesFixed`, because the execution delay cannot be changed.
    function setBaseDelaySeconds(uint32) public pure override {
        revert RulesFixed();
    }

    function _propose(
        address[] memory targets,
        uint256[] memory values,
        bytes[] memory calldatas,
        string memory description,
        address proposer
    ) internal override returns (uint256 proposalId) {
        uint256 size = bytes(description).length;
        for (uint256 i = 0; i < calldatas.length; ++i) {
            size += calldatas[i].length;
        }
        if (calldatas.length > MAX_CALLS || size > MAX_BYTES) revert ProposalTooLarge(calldatas.length, size);
        _requireEligible(proposer);
        proposalId = super._propose(targets, values, calldatas, description, proposer);
        _latestProposals[proposer] = proposalId;
        _tallies[proposalId].deadline = uint48(super.proposalDeadline(proposalId));
    }

    /// @param weight The voting power that `_getVotes` returned. It excludes the voter's delegations to the validators
    /// in `params`. This function adds them, so that each delegation is read only once.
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
        // A removed validator always has a weight of zero, so other voters do not pay for a second lookup.
        if (weight == 0 && isRemovedValidator(account)) revert ValidatorRemoved(account);

        // Effect: no subtraction underflows, because each delegation is rounded down, so the delegations to a validator
        // add up to at most its total.
        (ballot.voted, ballot.support) = (true, support);
        weight -= ballot.overridden;
        uint256 snapshot = proposalSnapshot(proposalId);
        address[] memory validators = _validatorsOf(account, params);
        for (uint256 i = 0; i < validators.length; ++i) {
            uint96 bond = uint96(BONDS.pastDelegationOf(validators[i], account, snapshot));
            Ballot storage pool = tally.ballots[validators[i]];
            pool.overridden += bond;
            if (pool.voted) _change(tally, pool.support, 0, bond);
            weight += bond;
        }
        if (weight == 0) revert NoVotes(account);
        _change(tally, support, uint96(weight), 0);
        return weight;
    }

    function _tallyUpdated(uint256 proposalId) internal override {
        Tally storage tally = _tallies[proposalId];
        bool passing = _quorumReached(proposalId) && _voteSucceeded(proposalId);
        if (passing == tally.passing) return;
        tally.passing = passing;
        uint256 last = super.proposalDeadline(proposalId) + MAX_EXTENSIONS * EXTENSION_SECONDS;
        uint256 end = Math.min(block.timestamp + EXTENSION_SECONDS, last);
        if (end <= tally.deadline) return;
        tally.deadline = uint48(end);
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
        if (isRemovedValidator(account)) return 0;
        return PLEDGES.getPastVotes(account, timepoint) + BONDS.pastBondOf(account, timepoint);
    }

    function _quorumReached(uint256 proposalId) internal view override returns (bool) {
        Tally storage tally = _tallies[proposalId];
        return tally.forVotes + tally.abstainVotes >= QUORUM;
    }

    function _voteSucceeded(uint256 proposalId) internal view override returns (bool) {
        Tally storage tally = _tallies[proposalId];
        return tally.forVotes > tally.againstVotes;
    }

    function _validateCancel(uint256 proposalId, address caller) internal view override returns (bool) {
        IAccessManager manager = accessManager();
        (bool isGuardian, ) = manager.hasRole(GUARDIAN_ROLE, caller);
        if (isGuardian || super._validateCancel(proposalId, caller)) return true;
        if (ICouncilAccessManager(address(manager)).isActiveCouncil(caller)) return true;
        return _isLive(proposalId) && getVotes(proposalProposer(proposalId), clock() - 1) < THRESHOLD;
    }

    function _change(Tally storage tally, uint8 support, uint96 added, uint96 taken) private {
        if (support == AGAINST) tally.againstVotes = tally.againstVotes + added - taken;
        else if (support == FOR) tally.forVotes = tally.forVotes + added - taken;
        else tally.abstainVotes = tally.abstainVotes + added - taken;
    }

    /// @dev Reverts if the proposer has a live proposal, or was below the threshold at the latest checkpoint.
    ///
    /// A staker can move its votes to a new address every second, so a limit per address alone would not limit
    /// anything. All proposers are measured at the same checkpoint, when each COS counted for only one of them.
    function _requireEligible(address proposer) private view {
        uint256 live = liveProposalOf(proposer);
        if (live != 0) revert ProposerHasLiveProposal(proposer, live);
        uint256 checkpoint = block.timestamp - (block.timestamp % VOTING_DELAY_SECONDS);
        if (getVotes(proposer, checkpoint - 1) < THRESHOLD) {
            revert ProposerVotesTooRecent(proposer, checkpoint + VOTING_DELAY_SECONDS);
        }
    }

    function _isLive(uint256 proposalId) private view returns (bool) {
        ProposalState current = state(proposalId);
        return current <= ProposalState.Active || current == ProposalState.Succeeded || current == ProposalState.Queued;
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
