// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {ISafe} from "./ISafe.sol";

/// @title Savings module
/// @notice A Safe module that protects savings against a stolen or lost key. One owner of the Safe is the user's own
/// key, called the savings key. The other owners are recovery partners. The Safe is meant to require the signatures of
/// all owners, and this module lets each side do a few things alone.
///
/// The savings key can spend a daily allowance immediately, and can schedule any other transaction (a "plan" in
/// identifiers) to execute after a delay. A recovery partner can cancel a scheduled transaction, unless it is
/// administrative, meaning a call to the Safe itself or to this module. If the savings key is inactive for long enough,
/// all partners together can replace it with a new owner (the "heir").
///
/// Every call by the savings key to `pay`, `checkIn`, `schedule`, `cancel`, `cancelAll` or `run` counts as a check-in,
/// which restarts the inactivity period and cancels any recovery in progress.
/// @dev One deployment serves all Safes, and it authenticates callers only by `msg.sender`. It does not check the
/// Safe's threshold. Source: CPS paper (owner, active and recovery rights; delayed and scheduled transactions).
interface ISavingsModule {
    /// @notice A transaction that the Safe is scheduled to execute.
    /// @param to The address to call.
    /// @param value BNB to send with the call, in wei.
    /// @param data The calldata.
    /// @param tip BNB in wei that the Safe pays the caller of `run` for each execution.
    struct Call {
        address to;
        uint256 value;
        bytes data;
        uint256 tip;
    }

    /// @notice Emitted when a Safe is configured, or its savings key is replaced by a recovery. All earlier scheduled
    /// transactions and recovery votes are cancelled.
    event SavingsConfigured(ISafe indexed safe, address indexed key, uint24 delaySeconds, uint32 idleSeconds);
    /// @notice Emitted when a Safe sets its daily allowance for a token. The zero address stands for BNB.
    event AllowanceSet(ISafe indexed safe, address indexed token, uint112 perDay);
    /// @notice Emitted when the savings key makes a payment from the daily allowance.
    event AllowanceSpent(ISafe indexed safe, address indexed token, address indexed to, uint112 amount);
    /// @notice Emitted when the savings key checks in by calling `checkIn`.
    event CheckedIn(ISafe indexed safe);
    /// @notice Emitted when a transaction is scheduled. Only a hash of `call` is stored, so callers of `run` read it
    /// from this event.
    /// @param dueAt Unix time of the first execution.
    /// @param everySeconds Interval between executions.
    /// @param runs Total number of executions.
    /// @param administers True if the call is to the Safe itself or to this module.
    event TxScheduled(
        ISafe indexed safe,
        uint64 indexed txId,
        Call call,
        uint40 dueAt,
        uint32 everySeconds,
        uint32 runs,
        bool administers
    );
    /// @notice Emitted when a scheduled transaction is executed.
    /// @param dueAt Unix time of the next execution, if any remain.
    /// @param runs Number of executions that remain.
    event ScheduledTxExecuted(
        ISafe indexed safe,
        uint64 indexed txId,
        address indexed runner,
        uint40 dueAt,
        uint32 runs
    );
    /// @notice Emitted when one scheduled transaction is cancelled.
    event ScheduledTxCancelled(ISafe indexed safe, uint64 indexed txId, address indexed by);
    /// @notice Emitted when `cancelAll` cancels a Safe's scheduled transactions. If `by` is a recovery partner,
    /// administrative transactions are not cancelled.
    event AllScheduledTxsCancelled(ISafe indexed safe, address indexed by);
    /// @notice Emitted when a recovery partner casts or withdraws a vote for a new owner.
    /// @param readyAt Unix time from which `recover` can be called, or 0 if the partners do not all agree.
    event RecoveryVoteCast(ISafe indexed safe, address indexed partner, address indexed newOwner, uint256 readyAt);

    /// @notice Only the Safe's savings key can perform this action.
    error NotSavingsKey(address account);
    /// @notice The account is not an owner of the Safe, or the scheduled transaction would remove it as one.
    error NotSafeOwner(address account);
    /// @notice The caller is not a recovery partner, or the Safe has no savings key among its owners.
    error NotPartner(address account);
    /// @notice The delay exceeds `ADMIN_DELAY_SECONDS`.
    error DelayOutOfRange(uint256 delaySeconds, uint256 max);
    /// @notice The inactivity period is shorter than `MIN_IDLE_SECONDS`.
    error IdleTooShort(uint256 idleSeconds, uint256 min);
    /// @notice The payment exceeds what is left of today's allowance, or nothing is left.
    error AllowanceExceeded(uint256 amount, uint256 left);
    /// @notice `runs` is zero, or the transaction repeats although it is administrative or its interval is shorter than
    /// `MIN_REPEAT_SECONDS`.
    error InvalidRepetition(uint32 runs, uint32 everySeconds);
    /// @notice The administrative transaction would still be pending when the partners can start a recovery. It must be
    /// due at the Unix time `latest` or earlier.
    error AdministrativeTxTooLate(uint256 dueAt, uint256 latest);
    /// @notice The transaction was never scheduled, has no executions left, has expired, or was cancelled. This also
    /// applies while the savings key is not an owner of the Safe.
    error ScheduledTxNotOpen(uint64 txId);
    /// @notice The scheduled transaction cannot be executed before the Unix time `dueAt`.
    error ScheduledTxNotDue(uint256 timestamp, uint256 dueAt);
    /// @notice The supplied call differs from the one that was scheduled.
    error WrongCall(uint64 txId);
    /// @notice The savings key was active too recently. Recovery can start at the Unix time `idleAt`.
    error KeyNotIdle(uint256 timestamp, uint256 idleAt);
    /// @notice The proposed new owner is already an owner, is the Safe itself, or is `address(1)`.
    error InvalidNewOwner(address newOwner);
    /// @notice The notice period lasts until `readyAt` or, if `readyAt` is 0, the partners have not all voted for the
    /// same new owner.
    error RecoveryNotReady(uint256 timestamp, uint256 readyAt);
    /// @notice The Safe's call reverted, or a token transfer returned false. `reason` is the call's return data.
    error SafeCallFailed(bytes reason);

    /// @notice Sets the savings key and waiting periods of the calling Safe. This cancels all its scheduled
    /// transactions and recovery votes. Only a Safe can call this, for itself.
    /// @dev Reverts with `NotSafeOwner`, `DelayOutOfRange` or `IdleTooShort` for invalid arguments.
    /// @param key The savings key, which must be an owner of the Safe. All other owners become recovery partners.
    /// @param delaySeconds Minimum delay of a scheduled transaction, at most `ADMIN_DELAY_SECONDS`.
    /// @param idleSeconds Time without a check-in after which recovery can start, at least `MIN_IDLE_SECONDS`.
    function configure(address key, uint24 delaySeconds, uint32 idleSeconds) external;

    /// @notice Sets how much of a token the savings key can spend from the calling Safe per UTC day. Payments already
    /// made today count toward the new allowance. Anyone can call this, but it affects only the caller.
    /// @param token An ERC-20 token, or the zero address for BNB.
    /// @param perDay The allowance, in the token's smallest unit.
    function setAllowance(address token, uint112 perDay) external;

    /// @notice Sends tokens from the Safe immediately, within the daily allowance. Only the savings key can call this.
    /// @dev Reverts with `AllowanceExceeded` if too little is left today, and with `SafeCallFailed` if the transfer
    /// fails.
    /// @param token An ERC-20 token, or the zero address for BNB.
    function pay(ISafe safe, address token, address to, uint112 amount) external;

    /// @notice Checks in, which restarts the inactivity period and cancels any recovery in progress. Only the savings
    /// key can call this.
    function checkIn(ISafe safe) external;

    /// @notice Schedules a one-time or recurring transaction, which can be executed with `run` after the Safe's delay.
    /// A call to the Safe itself or to this module is administrative: it is delayed by `ADMIN_DELAY_SECONDS` and cannot
    /// recur. Only the savings key can call this.
    /// @dev Reverts with `InvalidRepetition` if `runs` or `everySeconds` is not allowed, and with
    /// `AdministrativeTxTooLate` if an administrative transaction would expire after the inactivity period ends.
    /// @param notBefore Unix time of the first execution. It is ignored if the delay ends later.
    /// @param everySeconds Interval between executions. It must be at least `MIN_REPEAT_SECONDS` if `runs` is above 1.
    /// @param runs Total number of executions, at least 1.
    /// @return txId ID of the scheduled transaction. IDs start at 1 for each Safe.
    function schedule(
        ISafe safe,
        Call calldata call,
        uint40 notBefore,
        uint32 everySeconds,
        uint32 runs
    ) external returns (uint64 txId);

    /// @notice Cancels a scheduled transaction. Only the Safe's owners can call this. The savings key can cancel any
    /// transaction, and a recovery partner any that is not administrative.
    /// @dev Reverts with `ScheduledTxNotOpen` if the transaction is no longer pending.
    function cancel(ISafe safe, uint64 txId) external;

    /// @notice Cancels every scheduled transaction that the caller could cancel with `cancel`. The gas cost does not
    /// depend on their number. Only the Safe's owners can call this.
    function cancelAll(ISafe safe) external;

    /// @notice Executes a scheduled transaction that is due, and pays its tip to the caller. Anyone can call this,
    /// except that only the savings key can execute an administrative transaction.
    ///
    /// Each execution must happen within `WINDOW_SECONDS` of its due time. A missed execution is skipped, and later
    /// ones stay scheduled.
    /// @dev Reverts with `ScheduledTxNotOpen`, `ScheduledTxNotDue` or `WrongCall` if the transaction cannot be executed. Reverts with
    /// `SafeCallFailed` if the call fails, and with `NotSafeOwner` if it removes the savings key from the Safe's
    /// owners.
    /// @param call The call exactly as it was emitted in `TxScheduled`.
    function run(ISafe safe, uint64 txId, Call calldata call) external;

    /// @notice Votes to replace an inactive savings key with a new owner. Only a recovery partner can call this.
    /// @dev Reverts with `KeyNotIdle` until the Safe's `idleSeconds` have passed since the last check-in.
    /// @param newOwner The new owner, which must not already own the Safe. Pass the zero address to withdraw the vote.
    function voteForRecovery(ISafe safe, address newOwner) external;

    /// @notice Completes a recovery. The new owner that all partners voted for replaces the savings key, both in the
    /// Safe and in this module, and all scheduled transactions are cancelled. Anyone can call this.
    /// @dev Reverts with `RecoveryNotReady` before the time that `recoveryOf` returns.
    function recover(ISafe safe) external;

    /// @notice Returns a Safe's settings, or zeros if it has not been configured.
    /// @return key The savings key. It has no rights while it is not an owner of the Safe.
    /// @return delaySeconds Minimum delay of a scheduled transaction.
    /// @return idleSeconds Time without a check-in after which recovery can start.
    /// @return activeAt Unix time of the last check-in or configuration.
    /// @return txCount Number of transactions ever scheduled.
    function accountOf(
        ISafe safe
    ) external view returns (address key, uint24 delaySeconds, uint32 idleSeconds, uint40 activeAt, uint64 txCount);

    /// @notice Returns a Safe's daily allowance for a token and the amount left today, both in the token's smallest
    /// unit.
    function allowanceOf(ISafe safe, address token) external view returns (uint256 perDay, uint256 left);

    /// @notice Returns the status of a scheduled transaction, or zeros if it is not pending.
    /// @return dueAt Unix time at which the next execution is due.
    /// @return runs Number of executions that remain, including the next one.
    function scheduledTxOf(ISafe safe, uint64 txId) external view returns (uint40 dueAt, uint32 runs);

    /// @notice Returns the new owner that a recovery partner has voted for since the last check-in, or the zero
    /// address.
    function voteOf(ISafe safe, address partner) external view returns (address newOwner);

    /// @notice Returns the status of a recovery, or zeros unless all partners have voted for the same new owner.
    /// @return newOwner The new owner.
    /// @return readyAt Unix time from which `recover` can be called, which is `NOTICE_SECONDS` after the last vote.
    function recoveryOf(ISafe safe) external view returns (address newOwner, uint256 readyAt);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the delay in seconds of an administrative transaction, which is a call to the Safe or to this
    /// module.
    function ADMIN_DELAY_SECONDS() external view returns (uint256);

    /// @notice Returns the number of seconds after its due time during which a scheduled transaction can be executed.
    function WINDOW_SECONDS() external view returns (uint256);

    /// @notice Returns the minimum interval of a recurring transaction, in seconds.
    function MIN_REPEAT_SECONDS() external view returns (uint256);

    /// @notice Returns the shortest inactivity period that a Safe can configure, in seconds. It exceeds the longest
    /// delay plus `WINDOW_SECONDS`, so a recovery cannot start while the savings key waits for a delay.
    function MIN_IDLE_SECONDS() external view returns (uint256);

    /// @notice Returns the number of seconds between the last partner's vote and the earliest recovery.
    function NOTICE_SECONDS() external view returns (uint256);
}
