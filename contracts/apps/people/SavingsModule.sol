// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {ISafe} from "./ISafe.sol";
import {ISavingsModule} from "./ISavingsModule.sol";

/// @title SavingsModule
/// @notice A Safe module that provides daily allowances, scheduled transactions and recovery of a lost key.
/// `ISavingsModule` documents its functions, and `docs/specification/apps/people.md` its invariants and limitations.
contract SavingsModule is ISavingsModule {
    /// @dev A Safe's settings. `key` is its savings key, the owner that can spend allowances and schedule transactions.
    /// Scheduled transactions with an ID up to `voidUpTo` are cancelled. Those with an ID up to `vetoedUpTo` are
    /// cancelled unless they are administrative, meaning that they call the Safe itself or this module.
    struct Account {
        address key;
        uint24 delaySeconds;
        uint32 idleSeconds;
        uint40 activeAt;
        uint64 txCount;
        uint64 voidUpTo;
        uint64 vetoedUpTo;
    }

    struct Allowance {
        uint112 perDay;
        uint112 spent;
        uint32 day;
    }

    struct ScheduledTx {
        bytes32 callHash;
        uint40 dueAt;
        uint32 everySeconds;
        uint32 runs;
        bool administers;
    }

    struct Vote {
        address newOwner;
        uint40 castAt;
    }

    /// @inheritdoc ISavingsModule
    uint256 public constant ADMIN_DELAY_SECONDS = 30 days;
    /// @inheritdoc ISavingsModule
    uint256 public constant WINDOW_SECONDS = 14 days;
    /// @inheritdoc ISavingsModule
    uint256 public constant MIN_REPEAT_SECONDS = 1 hours;
    /// @inheritdoc ISavingsModule
    uint256 public constant MIN_IDLE_SECONDS = 90 days;
    /// @inheritdoc ISavingsModule
    uint256 public constant NOTICE_SECONDS = 7 days;

    /// @dev The sentinel at the head of a Safe's linked list of owners.
    address private constant SENTINEL = address(1);

    mapping(ISafe safe => Account) private _accounts;
    mapping(ISafe safe => mapping(address token => Allowance)) private _allowances;
    mapping(ISafe safe => mapping(uint64 txId => ScheduledTx)) private _scheduledTxs;
    mapping(ISafe safe => mapping(address partner => Vote)) private _votes;

    /// @inheritdoc ISavingsModule
    function configure(address key, uint24 delaySeconds, uint32 idleSeconds) external {
        ISafe safe = ISafe(msg.sender);
        if (!safe.isOwner(key)) revert NotSafeOwner(key);
        if (delaySeconds > ADMIN_DELAY_SECONDS) revert DelayOutOfRange(delaySeconds, ADMIN_DELAY_SECONDS);
        if (idleSeconds < MIN_IDLE_SECONDS) revert IdleTooShort(idleSeconds, MIN_IDLE_SECONDS);
        _configure(safe, key, delaySeconds, idleSeconds);
    }

    /// @inheritdoc ISavingsModule
    function setAllowance(address token, uint112 perDay) external {
        _allowances[ISafe(msg.sender)][token].perDay = perDay;
        emit AllowanceSet(ISafe(msg.sender), token, perDay);
    }

    /// @inheritdoc ISavingsModule
    function pay(ISafe safe, address token, address to, uint112 amount) external {
        // Check
        _actAsKey(safe);
        Allowance storage allowance = _allowances[safe][token];
        (uint112 spent, uint256 left) = _today(allowance);
        if (left == 0 || amount > left) revert AllowanceExceeded(amount, left);

        // Effect
        (allowance.spent, allowance.day) = (spent + amount, uint32(block.timestamp / 1 days));
        emit AllowanceSpent(safe, token, to, amount);

        // Interaction
        if (token == address(0)) {
            _call(safe, to, amount, "");
        } else {
            bytes memory result = _call(safe, token, 0, abi.encodeCall(IERC20.transfer, (to, amount)));
            if (result.length != 0 && !abi.decode(result, (bool))) revert SafeCallFailed(result);
        }
    }

    /// @inheritdoc ISavingsModule
    function checkIn(ISafe safe) external {
        _actAsKey(safe);
        emit CheckedIn(safe);
    }

    /// @inheritdoc ISavingsModule
    function schedule(
        ISafe safe,
        Call calldata call,
        uint40 notBefore,
        uint32 everySeconds,
        uint32 runs
    ) external returns (uint64 txId) {
        // Check
        Account storage account = _actAsKey(safe);
        bool administers = call.to == address(safe) || call.to == address(this);
        if (runs == 0 || (runs > 1 && (administers || everySeconds < MIN_REPEAT_SECONDS))) {
            revert InvalidRepetition(runs, everySeconds);
        }
        uint256 earliest = block.timestamp + (administers ? ADMIN_DELAY_SECONDS : account.delaySeconds);
        uint40 dueAt = uint40(Math.max(earliest, notBefore));
        // Partners cannot cancel an administrative transaction, so they must not be able to end it with a recovery.
        uint256 latest = block.timestamp + account.idleSeconds - WINDOW_SECONDS;
        if (administers && dueAt > latest) revert AdministrativeTxTooLate(dueAt, latest);

        // Effect
        txId = ++account.txCount;
        _scheduledTxs[safe][txId] = ScheduledTx(keccak256(abi.encode(call)), dueAt, everySeconds, runs, administers);
        emit TxScheduled(safe, txId, call, dueAt, everySeconds, runs, administers);
    }

    /// @inheritdoc ISavingsModule
    function cancel(ISafe safe, uint64 txId) external {
        if (!_actAsOwner(safe) && _scheduledTxs[safe][txId].administers) revert NotSavingsKey(msg.sender);
        (, uint32 runs) = scheduledTxOf(safe, txId);
        if (runs == 0) revert ScheduledTxNotOpen(txId);
        delete _scheduledTxs[safe][txId];
        emit ScheduledTxCancelled(safe, txId, msg.sender);
    }

    /// @inheritdoc ISavingsModule
    function cancelAll(ISafe safe) external {
        Account storage account = _accounts[safe];
        if (_actAsOwner(safe)) account.voidUpTo = account.txCount;
        else account.vetoedUpTo = account.txCount;
        emit AllScheduledTxsCancelled(safe, msg.sender);
    }

    /// @inheritdoc ISavingsModule
    function run(ISafe safe, uint64 txId, Call calldata call) external {
        // Check
        ScheduledTx storage scheduledTx = _scheduledTxs[safe][txId];
        (uint40 dueAt, uint32 runs) = scheduledTxOf(safe, txId);
        if (runs == 0) revert ScheduledTxNotOpen(txId);
        if (block.timestamp < dueAt) revert ScheduledTxNotDue(block.timestamp, dueAt);
        if (keccak256(abi.encode(call)) != scheduledTx.callHash) revert WrongCall(txId);
        // Only the savings key can execute administrative transactions. Otherwise a recovery partner could reorder two
        // owner removals and end up with a signature threshold that it meets alone.
        if (scheduledTx.administers || msg.sender == _accounts[safe].key) _actAsKey(safe);

        // Effect
        (scheduledTx.dueAt, scheduledTx.runs) = (dueAt + scheduledTx.everySeconds, runs - 1);
        emit ScheduledTxExecuted(safe, txId, msg.sender, scheduledTx.dueAt, scheduledTx.runs);

        // Interaction: pay the tip first, because the call may disable this module.
        if (call.tip != 0) _call(safe, msg.sender, call.tip, "");
        _call(safe, call.to, call.value, call.data);
        address key = _accounts[safe].key;
        if (!safe.isOwner(key)) revert NotSafeOwner(key);
    }

    /// @inheritdoc ISavingsModule
    function voteForRecovery(ISafe safe, address newOwner) external {
        // Check
        Account storage account = _accounts[safe];
        if (msg.sender == account.key || !safe.isOwner(msg.sender) || !safe.isOwner(account.key)) {
            revert NotPartner(msg.sender);
        }
        uint256 idleAt = uint256(account.activeAt) + account.idleSeconds;
        if (block.timestamp < idleAt) revert KeyNotIdle(block.timestamp, idleAt);
        if (newOwner == SENTINEL || newOwner == address(safe) || safe.isOwner(newOwner))
            revert InvalidNewOwner(newOwner);

        // Effect
        if (voteOf(safe, msg.sender) != newOwner) _votes[safe][msg.sender] = Vote(newOwner, uint40(block.timestamp));
        (, uint256 readyAt) = recoveryOf(safe);
        emit RecoveryVoteCast(safe, msg.sender, newOwner, readyAt);
    }

    /// @inheritdoc ISavingsModule
    function recover(ISafe safe) external {
        // Check
        (address newOwner, uint256 readyAt) = recoveryOf(safe);
        if (readyAt == 0 || block.timestamp < readyAt) revert RecoveryNotReady(block.timestamp, readyAt);
        Account memory account = _accounts[safe];
        address[] memory owners = safe.getOwners();
        address previous = SENTINEL;
        for (uint256 i = 1; i < owners.length; ++i) {
            if (owners[i] == account.key) previous = owners[i - 1];
        }

        // Effect
        _configure(safe, newOwner, account.delaySeconds, account.idleSeconds);

        // Interaction
        _call(safe, address(safe), 0, abi.encodeCall(ISafe.swapOwner, (previous, account.key, newOwner)));
    }

    /// @inheritdoc ISavingsModule
    function accountOf(
        ISafe safe
    ) external view returns (address key, uint24 delaySeconds, uint32 idleSeconds, uint40 activeAt, uint64 txCount) {
        Account storage account = _accounts[safe];
        return (account.key, account.delaySeconds, account.idleSeconds, account.activeAt, account.txCount);
    }

    /// @inheritdoc ISavingsModule
    function allowanceOf(ISafe safe, address token) external view returns (uint256 perDay, uint256 left) {
        Allowance storage allowance = _allowances[safe][token];
        (, left) = _today(allowance);
        perDay = allowance.perDay;
    }

    /// @inheritdoc ISavingsModule
    function scheduledTxOf(ISafe safe, uint64 txId) public view returns (uint40 dueAt, uint32 runs) {
        Account storage account = _accounts[safe];
        ScheduledTx storage scheduledTx = _scheduledTxs[safe][txId];
        bool isVoid = txId <= account.voidUpTo || (txId <= account.vetoedUpTo && !scheduledTx.administers);
        if (scheduledTx.runs == 0 || isVoid || !safe.isOwner(account.key)) return (0, 0);
        uint256 expiresAt = scheduledTx.dueAt + WINDOW_SECONDS;
        uint256 missed =
            block.timestamp < expiresAt ? 0 : 1 + (block.timestamp - expiresAt) / Math.max(scheduledTx.everySeconds, 1);
        if (missed >= scheduledTx.runs) return (0, 0);
        // The casts cannot overflow: `missed` is below `runs`, and after a missed execution the next one is due less
        // than one interval from now.
        return (uint40(scheduledTx.dueAt + missed * scheduledTx.everySeconds), scheduledTx.runs - uint32(missed));
    }

    /// @inheritdoc ISavingsModule
    function voteOf(ISafe safe, address partner) public view returns (address newOwner) {
        Vote storage vote = _votes[safe][partner];
        return vote.castAt > _accounts[safe].activeAt ? vote.newOwner : address(0);
    }

    /// @inheritdoc ISavingsModule
    function recoveryOf(ISafe safe) public view returns (address newOwner, uint256 readyAt) {
        address[] memory owners = safe.getOwners();
        for (uint256 i = 0; i < owners.length; ++i) {
            if (owners[i] == _accounts[safe].key) continue;
            address named = voteOf(safe, owners[i]);
            if (named == address(0) || (newOwner != address(0) && named != newOwner)) return (address(0), 0);
            (newOwner, readyAt) = (named, Math.max(readyAt, _votes[safe][owners[i]].castAt + NOTICE_SECONDS));
        }
    }

    function _configure(ISafe safe, address key, uint24 delaySeconds, uint32 idleSeconds) private {
        uint64 txCount = _accounts[safe].txCount;
        _accounts[safe] = Account(key, delaySeconds, idleSeconds, uint40(block.timestamp), txCount, txCount, txCount);
        emit SavingsConfigured(safe, key, delaySeconds, idleSeconds);
    }

    function _actAsKey(ISafe safe) private returns (Account storage account) {
        account = _accounts[safe];
        if (msg.sender != account.key) revert NotSavingsKey(msg.sender);
        _actAsOwner(safe);
    }

    /// @dev Reverts unless the caller is an owner of the Safe. If the caller is the savings key, records a check-in.
    function _actAsOwner(ISafe safe) private returns (bool isKey) {
        if (!safe.isOwner(msg.sender)) revert NotSafeOwner(msg.sender);
        isKey = msg.sender == _accounts[safe].key;
        if (isKey) _accounts[safe].activeAt = uint40(block.timestamp);
    }

    function _call(ISafe safe, address to, uint256 value, bytes memory data) private returns (bytes memory result) {
        bool success;
        (success, result) = safe.execTransactionFromModuleReturnData(to, value, data, 0);
        if (!success) revert SafeCallFailed(result);
    }

    function _today(Allowance storage allowance) private view returns (uint112 spent, uint256 left) {
        spent = allowance.day == block.timestamp / 1 days ? allowance.spent : 0;
        left = Math.saturatingSub(allowance.perDay, spent);
    }
}
