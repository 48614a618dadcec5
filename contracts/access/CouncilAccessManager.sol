// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManager} from "@openzeppelin/contracts/access/manager/AccessManager.sol";
import {ICouncilAccessManager} from "./ICouncilAccessManager.sol";

/// @title CouncilAccessManager
/// @notice The platform's access manager. See `ICouncilAccessManager` for what it adds to OpenZeppelin's.
/// @dev The invariants and design decisions are in `docs/specification/deployment.md`.
contract CouncilAccessManager is ICouncilAccessManager, AccessManager {
    /// @dev Who scheduled an operation, and that account's generation at the time.
    struct Origin {
        address caller;
        uint96 generation;
    }

    /// @inheritdoc ICouncilAccessManager
    uint48 public constant COUNCIL_TERM_SECONDS = 730 days;
    /// @inheritdoc ICouncilAccessManager
    uint48 public constant SUSPENSION_SECONDS = 90 days;
    /// @inheritdoc ICouncilAccessManager
    uint256 public constant MAX_SCHEDULED_BYTES = 16_384;
    /// @notice The ID of the role that acts in emergencies.
    uint64 public constant GUARDIAN_ROLE = 2;
    /// @notice The ID of the role that pauses all lanes.
    uint64 public constant PAUSER_ROLE = 3;

    /// @inheritdoc ICouncilAccessManager
    address public council;
    /// @inheritdoc ICouncilAccessManager
    uint48 public councilExpiresAt;
    /// @inheritdoc ICouncilAccessManager
    bool public isGuardianVacant;

    /// @dev The number of appointments so far. Suspensions are stored under it, so each appointment ends all of them.
    uint32 private _term;
    mapping(uint32 term => mapping(address account => uint48)) private _suspendedUntil;
    /// @dev How often all of an account's operations were cancelled. An operation is valid only in the generation in
    /// which it was scheduled.
    mapping(address caller => uint96) private _generations;
    mapping(bytes32 operationId => Origin) private _origins;
    mapping(address account => bool) private _wasGuardian;

    /// @notice Deploys the manager without a council.
    /// @param initialAdmin The first member of `ADMIN`, which has no delay.
    constructor(address initialAdmin) AccessManager(initialAdmin) {}

    /// @inheritdoc ICouncilAccessManager
    function appointCouncil(address account) external onlyAuthorized {
        uint48 expiresAt = uint48(block.timestamp) + COUNCIL_TERM_SECONDS;
        council = account;
        councilExpiresAt = expiresAt;
        ++_term;
        emit CouncilAppointed(account, expiresAt);
    }

    /// @inheritdoc ICouncilAccessManager
    function cancelAll(address caller) external {
        (bool isAdmin, ) = hasRole(ADMIN_ROLE, msg.sender);
        if (msg.sender != caller && !isAdmin) _requireCouncil();
        _cancelAll(caller);
    }

    /// @inheritdoc ICouncilAccessManager
    function suspend(address account) external {
        _requireCouncil();
        uint48 until = uint48(block.timestamp) + SUSPENSION_SECONDS;
        if (until > councilExpiresAt) until = councilExpiresAt;
        _setSuspension(account, until);
        _cancelAll(account);
    }

    /// @inheritdoc ICouncilAccessManager
    function liftSuspension(address account) external {
        _requireCouncil();
        _setSuspension(account, 0);
    }

    /// @inheritdoc ICouncilAccessManager
    function revokeGuardian(address account) external {
        _requireCouncil();
        if (!_wasGuardian[account]) revert NeverGuardian(account);
        isGuardianVacant = true;
        _revokeRole(GUARDIAN_ROLE, account);
        _revokeRole(PAUSER_ROLE, account);
    }

    /// @inheritdoc ICouncilAccessManager
    function replaceGuardian(address account) external onlyAuthorized {
        if (!isGuardianVacant) revert NoGuardianToReplace();
        _grantRole(GUARDIAN_ROLE, account, 0, 0);
        _grantRole(PAUSER_ROLE, account, 0, 0);
    }

    /// @notice Schedules a call that the sender may make after its execution delay, as in OpenZeppelin's
    /// `AccessManager`. Only a member of the function's role that has an execution delay can call this.
    /// @dev Also reverts with `ScheduledCallTooLarge` if `data` is longer than `MAX_SCHEDULED_BYTES`, and with
    /// `AccountSuspended` if the council has suspended the sender.
    /// @param target The contract to call.
    /// @param data The calldata.
    /// @param when The Unix time from which the call can be executed, or 0 for as early as possible.
    /// @return operationId The ID of the operation, as `hashOperation` computes it.
    /// @return nonce How often this operation has been scheduled, including this time.
    function schedule(
        address target,
        bytes calldata data,
        uint48 when
    ) public override returns (bytes32 operationId, uint32 nonce) {
        if (data.length > MAX_SCHEDULED_BYTES) revert ScheduledCallTooLarge(data.length, MAX_SCHEDULED_BYTES);
        uint48 until = suspendedUntil(msg.sender);
        if (block.timestamp < until) revert AccountSuspended(msg.sender, until);
        operationId = hashOperation(msg.sender, target, data);
        // The base contract still stores an operation that `cancelAll` cancelled, and would reject it as a duplicate.
        if (_isCanceled(operationId) && super.getSchedule(operationId) != 0) cancel(msg.sender, target, data);
        _origins[operationId] = Origin(msg.sender, _generations[msg.sender]);
        (, nonce) = super.schedule(target, data, when);
    }

    /// @notice Returns the Unix time from which an operation can be executed. Returns 0 if it was never scheduled, or
    /// has been executed, cancelled or has expired.
    function getSchedule(bytes32 id) public view override returns (uint48) {
        return _isCanceled(id) ? 0 : super.getSchedule(id);
    }

    /// @inheritdoc ICouncilAccessManager
    function suspendedUntil(address account) public view returns (uint48) {
        return _suspendedUntil[_term][account];
    }

    /// @inheritdoc ICouncilAccessManager
    function isActiveCouncil(address account) public view returns (bool) {
        return account == council && block.timestamp < councilExpiresAt;
    }

    function _grantRole(
        uint64 roleId,
        address account,
        uint32 grantDelay,
        uint32 executionDelay
    ) internal override returns (bool) {
        if (roleId == GUARDIAN_ROLE) {
            _wasGuardian[account] = true;
            isGuardianVacant = false;
        }
        return super._grantRole(roleId, account, grantDelay, executionDelay);
    }

    /// @dev Every way to execute a scheduled call passes through this function.
    function _consumeScheduledOp(bytes32 operationId) internal override returns (uint32) {
        if (_isCanceled(operationId)) revert AccessManagerNotScheduled(operationId);
        return super._consumeScheduledOp(operationId);
    }

    function _canCancel(address caller, address target, bytes calldata data) internal view override returns (bool) {
        return isActiveCouncil(msg.sender) || super._canCancel(caller, target, data);
    }

    function _cancelAll(address caller) private {
        ++_generations[caller];
        emit AllOperationsCanceled(caller);
    }

    function _setSuspension(address account, uint48 until) private {
        _suspendedUntil[_term][account] = until;
        emit SuspensionSet(account, until);
    }

    function _isCanceled(bytes32 operationId) private view returns (bool) {
        Origin memory origin = _origins[operationId];
        return origin.generation != _generations[origin.caller];
    }

    function _requireCouncil() private view {
        if (!isActiveCouncil(msg.sender)) revert NotActiveCouncil(msg.sender);
    }
}
