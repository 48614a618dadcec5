// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGateway} from "../crosschain/IGateway.sol";
import {CompactSignature} from "../crosschain/libraries/CompactSignature.sol";
import {QCPHash} from "../crosschain/libraries/QCPHash.sol";
import {Header} from "../crosschain/types/QCP.sol";
import {IEmission} from "../token/IEmission.sol";
import {IDelegation} from "./IDelegation.sol";
import {Uptime, ILiveness, LivenessCheck} from "./ILiveness.sol";
import {IValidatorRegistry, OperatorStatus} from "./IValidatorRegistry.sol";
import {RoundRobin} from "./libraries/RoundRobin.sol";

/// @title Liveness
/// @notice Measures the uptime of validators, triggers their rewards, and jails those that miss too many signatures.
/// See `ILiveness` for how liveness checks and reward periods work.
/// @dev The invariants and design decisions are in `docs/specification/validators.md`.
contract Liveness is ILiveness {
    using RoundRobin for RoundRobin.Turns;

    /// @notice The number of attestations that one liveness check counts as.
    uint256 public constant ATTESTATIONS_PER_CHECK = 100;
    /// @notice The number of recent checks over which uptime is measured, equivalent to 10,000 attestations.
    uint256 public constant WINDOW_CHECKS = 100;
    /// @notice The number of checks in the window that an operator can miss without being jailed, equivalent to 3,000
    /// attestations.
    uint256 public constant MAX_MISSED_CHECKS = 30;
    /// @notice The maximum age, in blocks, of a lane header that is used for a liveness check. This ensures that the
    /// header was signed recently.
    uint256 public constant FRESH_BLOCKS = 256;
    uint256 private constant WINDOW_MASK = (1 << WINDOW_CHECKS) - 1;

    /// @inheritdoc ILiveness
    IValidatorRegistry public immutable REGISTRY;
    /// @inheritdoc ILiveness
    IDelegation public immutable DELEGATION;
    /// @notice The cross-chain gateway on this chain. Liveness checks use the validators' signatures of its lane
    /// headers.
    IGateway public immutable GATEWAY;
    /// @inheritdoc ILiveness
    IEmission public immutable SCHEDULE;
    /// @inheritdoc ILiveness
    uint64 public immutable PERIOD;
    /// @inheritdoc ILiveness
    uint64 public immutable SLOTS;
    /// @inheritdoc ILiveness
    uint64 public immutable GRACE;

    /// @inheritdoc ILiveness
    uint256 public openPeriod;
    /// @inheritdoc ILiveness
    address public proposer;
    /// @notice The source block of the lane header that was used for the latest liveness check. The next check must use
    /// a later block.
    uint64 public lastCheckedBlock;
    /// @dev The number of liveness checks in reward periods that are closed but whose payment was deferred.
    uint32 private _unpaidChecks;

    mapping(uint256 slot => LivenessCheck) private _checks;
    mapping(address operator => Uptime) private _uptime;
    RoundRobin.Turns private _turns;

    /// @notice Deploys the contract, with the current reward period as the first open one.
    /// @dev Reverts with `InvalidSlots`, `GraceTooLong` or `NotAContract` if a parameter is invalid.
    /// @param registry The validator registry, which also provides the gateway and the delegation contract.
    /// @param schedule The release schedule that funds the validators' rewards.
    /// @param slots The number of slots in a period. It must evenly divide the period's length in seconds.
    /// @param grace The seconds between the end of a period and the time when it can be closed, at most one period.
    constructor(IValidatorRegistry registry, IEmission schedule, uint64 slots, uint64 grace) {
        IDelegation delegation = registry.DELEGATION();
        uint64 period = delegation.EPOCH_SECONDS();
        if (slots == 0 || period % slots != 0) revert InvalidSlots(slots, period);
        if (grace > period) revert GraceTooLong(grace, period);
        if (address(schedule).code.length == 0) revert NotAContract(address(schedule));
        REGISTRY = registry;
        DELEGATION = delegation;
        GATEWAY = registry.GATEWAY();
        SCHEDULE = schedule;
        PERIOD = period;
        SLOTS = slots;
        GRACE = grace;
        openPeriod = block.timestamp / period;
    }

    /// @inheritdoc ILiveness
    function openCheck(
        uint64 target,
        Header calldata header,
        uint256 signers,
        bytes calldata signatures
    ) external returns (uint256 slot) {
        // Check
        slot = currentSlot();
        if (_checks[slot].digest != 0) revert CheckExists(slot);
        _requireFresh(header);
        address[] memory set = _setOf(header.epoch);
        bytes32 digest = QCPHash.digest(header, target, GATEWAY.laneState(target).remoteGateway);
        uint256 count = _checkSignatures(set, digest, signers, signatures);
        if (3 * count < 2 * set.length) revert NoQuorum(count, set.length);

        // Effect
        lastCheckedBlock = header.sourceBlock;
        _checks[slot] = LivenessCheck(digest, header.epoch, uint32(signers));
        emit CheckOpened(slot, target, header.epoch, header.sourceBlock, digest, signers);
    }

    /// @inheritdoc ILiveness
    function addSignatures(uint256 slot, uint256 signers, bytes calldata signatures) external {
        // Check
        if (slot / SLOTS < openPeriod) revert PeriodAlreadyClosed(slot / SLOTS, openPeriod);
        LivenessCheck storage check = _checks[slot];
        if (check.digest == 0) revert CheckNotFound(slot);
        (, address[] memory set) = REGISTRY.epochRecord(check.epoch);
        _checkSignatures(set, check.digest, signers, signatures);

        // Effect
        check.signed |= uint32(signers);
        emit SignaturesAdded(slot, signers);
    }

    /// @inheritdoc ILiveness
    function closePeriod() external returns (uint256 period) {
        // Check
        period = openPeriod;
        uint256 earliest = closableAt();
        if (block.timestamp < earliest) revert PeriodStillOpen(period, block.timestamp, earliest);

        // Effect
        openPeriod = period + 1;
        uint256 first = DELEGATION.nextRewardEpoch();
        uint256 checks = _countChecks(period, first);
        uint256 unpaidChecks = _unpaidChecks + checks;
        // If the next period can be closed too, defer the payment and evaluate uptime over all unpaid periods together.
        // Otherwise a late caller could choose which period's uptime decides the rewards of several.
        if (block.timestamp >= closableAt()) {
            _unpaidChecks = uint32(unpaidChecks);
            emit PeriodClosed(period, checks, address(0), new address[](0));
            return period;
        }
        _unpaidChecks = 0;
        address[] memory active = REGISTRY.activeOperators();
        (address[] memory signed, address[] memory absent) = _judge(first, unpaidChecks, active);
        address paid = _contains(signed, proposer) ? proposer : address(0);
        emit PeriodClosed(period, checks, paid, signed);
        _electProposer(active);

        // Interaction: a failed release, for example because the schedule is not funded yet, does not block closing.
        // A later period releases the amount. The caller cannot make only the release run out of gas, because the
        // settlement needs more than the 1/64 of the gas that would be left.
        try SCHEDULE.release() {} catch {}
        DELEGATION.settle(period, paid, signed, absent);
    }

    /// @inheritdoc ILiveness
    function checkOf(uint256 slot) external view returns (LivenessCheck memory) {
        return _checks[slot];
    }

    /// @inheritdoc ILiveness
    function uptimeOf(address operator) external view returns (Uptime memory) {
        return _uptime[operator];
    }

    /// @inheritdoc ILiveness
    function missedOf(address operator) external view returns (uint256) {
        return _ones(_uptime[operator].window) * ATTESTATIONS_PER_CHECK;
    }

    /// @inheritdoc ILiveness
    function closableAt() public view returns (uint256) {
        return (openPeriod + 1) * PERIOD + GRACE;
    }

    /// @inheritdoc ILiveness
    function currentSlot() public view returns (uint256) {
        return block.timestamp / (PERIOD / SLOTS);
    }

    /// @dev Updates the uptime of every operator that had to sign a liveness check in the reward period `period`, in
    /// slot order, and returns the number of checks in that period.
    /// @param first The oldest unpaid reward period. Each operator's counts of required and missed signatures start
    /// from this period.
    function _countChecks(uint256 period, uint256 first) private returns (uint256 checks) {
        uint64 known = 0;
        address[] memory operators;
        for (uint256 slot = period * SLOTS; slot < (period + 1) * SLOTS; ++slot) {
            (uint64 epoch, uint256 signed) = (_checks[slot].epoch, _checks[slot].signed);
            if (epoch == 0) continue;
            if (epoch != known) (known, operators) = (epoch, _operatorsOf(epoch));
            ++checks;
            for (uint256 i = 0; i < operators.length; ++i) {
                _count(operators[i], period, first, (signed >> i) & 1 == 0);
            }
        }
    }

    function _count(address operator, uint256 period, uint256 first, bool missed) private {
        Uptime memory uptime = _uptime[operator];
        if (uptime.period != first) (uptime.period, uptime.checked, uptime.missed) = (uint64(first), 0, 0);
        ++uptime.checked;
        uptime.window = uint128((uint256(uptime.window) << 1) & WINDOW_MASK);
        bool tooMany = false;
        if (missed) {
            ++uptime.missed;
            uptime.window |= 1;
            uint256 ones = _ones(uptime.window);
            tooMany = ones > MAX_MISSED_CHECKS;
            if (tooMany) {
                // Clear the window, so that an operator that returns from jail starts with no missed checks.
                uptime.window = 0;
                emit DowntimeLimitExceeded(operator, period, ones * ATTESTATIONS_PER_CHECK);
            }
        }
        _uptime[operator] = uptime;
        if (tooMany && !_isGone(operator)) REGISTRY.jailMissing(operator);
    }

    /// @dev Chooses the next proposer from the active set by weighted round robin. Each validator's weight is its
    /// delegated COS, averaged over the time since the last settlement, so that COS delegated just before the election
    /// has little effect.
    function _electProposer(address[] memory active) private {
        uint256[] memory bonds = new uint256[](active.length);
        for (uint256 i = 0; i < active.length; ++i) {
            bonds[i] = DELEGATION.averageBondOf(active[i]);
        }
        proposer = _turns.next(active, bonds);
        emit ProposerElected(openPeriod, proposer);
    }

    /// @dev Determines which operators are eligible for rewards. It considers the active set and the operators that
    /// have left it since the last settlement, as listed by `DELEGATION.departed`. `signed` lists those that had to
    /// sign at least one liveness check in the unpaid periods and signed at least 70% of their checks. `absent` lists
    /// the others. If there were no checks at all, every operator is listed in `signed`.
    function _judge(
        uint256 first,
        uint256 checks,
        address[] memory active
    ) private view returns (address[] memory signed, address[] memory absent) {
        address[] memory departed = DELEGATION.departed();
        uint256 count = active.length + departed.length;
        (signed, absent) = (new address[](count), new address[](count));
        uint256 present = 0;
        for (uint256 i = 0; i < count; ++i) {
            address operator = i < active.length ? active[i] : departed[i - active.length];
            if (checks == 0 || _hasEnoughUptime(operator, first)) signed[present++] = operator;
            else absent[i - present] = operator;
        }
        assembly ("memory-safe") {
            mstore(signed, present)
            mstore(absent, sub(count, present))
        }
    }

    function _hasEnoughUptime(address operator, uint256 first) private view returns (bool) {
        Uptime memory uptime = _uptime[operator];
        return
            uptime.period == first &&
            uint256(uptime.missed) * WINDOW_CHECKS <= uint256(uptime.checked) * MAX_MISSED_CHECKS;
    }

    /// @dev Returns true if the operator's status is `Closed` or `Slashed`, in which case it is no longer penalized for
    /// downtime. An inactive operator can still be penalized, because it must keep signing while its key is in the
    /// published signer set.
    function _isGone(address operator) private view returns (bool) {
        return REGISTRY.operatorOf(operator).status >= OperatorStatus.Closed;
    }

    function _operatorsOf(uint64 epoch) private view returns (address[] memory operators) {
        (, operators) = REGISTRY.epochRecord(epoch);
        for (uint256 i = 0; i < operators.length; ++i) {
            operators[i] = REGISTRY.keyOf(operators[i]).operator;
        }
    }

    /// @dev Reverts unless the header is from this chain, recent, and newer than that of the previous check. An old
    /// signature would not prove that a validator is online now.
    function _requireFresh(Header calldata header) private view {
        if (header.source != block.chainid) revert WrongSource(header.source, block.chainid);
        uint256 min = uint256(lastCheckedBlock) + 1;
        if (block.number > FRESH_BLOCKS && block.number - FRESH_BLOCKS > min) min = block.number - FRESH_BLOCKS;
        if (header.sourceBlock < min || header.sourceBlock >= block.number) {
            revert SourceBlockOutOfRange(header.sourceBlock, min, block.number - 1);
        }
    }

    /// @dev Returns the signing keys of the signer set `epoch`. Reverts unless the gateway still accepts that epoch and
    /// none of its keys is slashed. A slashed quorum could otherwise get the remaining validators jailed at no cost.
    function _setOf(uint64 epoch) private view returns (address[] memory) {
        uint256 validUntil = GATEWAY.epochValidUntil(epoch);
        if (block.timestamp > validUntil) revert CheckEpochExpired(epoch, block.timestamp, validUntil);
        if (!REGISTRY.isAccountable(epoch)) revert IValidatorRegistry.EpochNotAccountable(epoch);
        return GATEWAY.signersOf(epoch);
    }

    function _checkSignatures(
        address[] memory set,
        bytes32 digest,
        uint256 signers,
        bytes calldata signatures
    ) private pure returns (uint256 count) {
        if (signers == 0 || signers >> set.length != 0) revert SignersOutsideSet(signers, set.length);
        uint256 expected = _ones(signers) * CompactSignature.BYTES;
        if (signatures.length != expected) revert SignaturesMismatch(signatures.length, expected);
        for (uint256 i = 0; i < set.length; ++i) {
            if ((signers >> i) & 1 == 0) continue;
            uint256 offset = count++ * CompactSignature.BYTES;
            address recovered = CompactSignature.recover(digest, signatures[offset:offset + CompactSignature.BYTES]);
            if (recovered != set[i]) revert NotSignedByMember(i, recovered, set[i]);
        }
    }

    function _contains(address[] memory list, address account) private pure returns (bool) {
        for (uint256 i = 0; i < list.length; ++i) {
            if (list[i] == account) return true;
        }
        return false;
    }

    function _ones(uint256 bits) private pure returns (uint256 count) {
        for (; bits != 0; bits &= bits - 1) {
            ++count;
        }
    }
}
