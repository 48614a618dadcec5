// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {ISafe} from "./ISafe.sol";

/// @title Savings in a Safe: what the holder's key may do without its partners, and they without it
/// @notice The Safe's owners are the key and the partners, and all of them sign. This module gives the key a daily
/// allowance and delayed calls, and the partners a veto and the recovery of a lost key. One contract serves all Safes,
/// and knows callers by `msg.sender` alone. Each call of the key is a sign of life. Source: CPS paper (owner, active and
/// recovery rights; delayed and scheduled transactions).
interface ISavingsModule {
    /// @param value Wei of BNB.
    /// @param tip Wei of BNB for whoever runs it, each time.
    struct Call {
        address to;
        uint256 value;
        bytes data;
        uint256 tip;
    }

    /// @dev All earlier plans and votes are void.
    event SavingsConfigured(ISafe indexed safe, address indexed key, uint24 delaySeconds, uint32 idleSeconds);
    event AllowanceSet(ISafe indexed safe, address indexed token, uint112 perDay);
    event AllowanceSpent(ISafe indexed safe, address indexed token, address indexed to, uint112 amount);
    event KeyProven(ISafe indexed safe);
    event PlanScheduled(
        ISafe indexed safe,
        uint64 indexed planId,
        Call call,
        uint40 dueAt,
        uint32 everySeconds,
        uint32 runs,
        bool administers
    );
    /// @dev `dueAt` is the time of the next run, if `runs` are left.
    event PlanRun(ISafe indexed safe, uint64 indexed planId, address indexed runner, uint40 dueAt, uint32 runs);
    event PlanCancelled(ISafe indexed safe, uint64 indexed planId, address indexed by);
    /// @dev All earlier plans are void; unless `by` is the key, those that administer stay.
    event PlansCancelled(ISafe indexed safe, address indexed by);
    /// @dev `readyAt` is as in `recoveryOf`.
    event HeirNamed(ISafe indexed safe, address indexed partner, address indexed heir, uint256 readyAt);

    error NotSavingsKey(address account);
    error NotSafeOwner(address account);
    error NotPartner(address account);
    error DelayOutOfRange(uint256 delaySeconds, uint256 max);
    error IdleTooShort(uint256 idleSeconds, uint256 min);
    error AllowanceExceeded(uint256 amount, uint256 left);
    /// @dev No run; or several, of a call that administers or less than `MIN_REPEAT_SECONDS` apart.
    error InvalidRepetition(uint32 runs, uint32 everySeconds);
    /// @dev It was never scheduled, has run, has lapsed, or is void.
    error PlanNotOpen(uint64 planId);
    error PlanNotDue(uint256 timestamp, uint256 dueAt);
    error WrongCall(uint64 planId);
    error KeyNotIdle(uint256 timestamp, uint256 idleAt);
    error InvalidHeir(address heir);
    /// @dev `readyAt` is 0 unless all partners name the same heir.
    error RecoveryNotReady(uint256 timestamp, uint256 readyAt);
    /// @dev `reason` is what the Safe's call has returned.
    error SafeCallFailed(bytes reason);

    /// @notice Sets the key and the waiting times of the calling Safe, and voids its plans and its partners' votes.
    /// @param key One of the Safe's owners. The others are the partners.
    /// @param delaySeconds Wait of a plan, at most `ADMIN_DELAY_SECONDS`.
    /// @param idleSeconds Time without a sign of life before a recovery can begin, at least `MIN_IDLE_SECONDS`.
    function configure(address key, uint24 delaySeconds, uint32 idleSeconds) external;

    /// @notice Sets what the key may pay from the calling Safe in each day of UTC. The day's payments still count.
    /// @param token An ERC-20, or the zero address for BNB.
    function setAllowance(address token, uint112 perDay) external;

    /// @notice Pays at once, within the day's allowance. Only the key may call.
    function pay(ISafe safe, address token, address to, uint112 amount) external;

    /// @notice Gives a sign of life, which ends a recovery. Only the key may call.
    function prove(ISafe safe) external;

    /// @notice Plans a call of the Safe, after the Safe's delay. A call to the Safe or to this module
    /// administers: it waits `ADMIN_DELAY_SECONDS`, and runs once. Only the key may call.
    /// @param notBefore Unix seconds of the first run, if that is later than its delay.
    /// @return planId Counts from 1 in each Safe.
    function schedule(
        ISafe safe,
        Call calldata call,
        uint40 notBefore,
        uint32 everySeconds,
        uint32 runs
    ) external returns (uint64 planId);

    /// @notice Ends a plan. The key may end any, and a partner any that does not administer.
    function cancel(ISafe safe, uint64 planId) external;

    /// @notice Ends all plans that the caller could `cancel`, however many they are.
    function cancelAll(ISafe safe) external;

    /// @notice Makes a plan's next run, within `WINDOW_SECONDS` of its time, and pays the tip to the caller. A run that
    /// was missed is left out. If the call fails, or removes the key from the owners, nothing changes. Anyone may call,
    /// but only the key for a plan that administers.
    /// @param call As in `PlanScheduled`.
    function run(ISafe safe, uint64 planId, Call calldata call) external;

    /// @notice Votes for the new key of a Safe whose key is idle. Only a partner may call.
    /// @param heir No owner of the Safe; the zero address takes the vote back.
    function nameHeir(ISafe safe, address heir) external;

    /// @notice Replaces the key by its heir, from the time that `recoveryOf` names. Anyone may call.
    function recover(ISafe safe) external;

    /// @notice A Safe's settings; zeros if it has none.
    /// @return key The holder's key. It has no rights while it is no owner.
    /// @return delaySeconds Wait of a plan.
    /// @return idleSeconds Time without a sign of life before a recovery.
    /// @return activeAt Unix seconds of the last sign of life.
    /// @return planCount Number of plans so far.
    function accountOf(
        ISafe safe
    ) external view returns (address key, uint24 delaySeconds, uint32 idleSeconds, uint40 activeAt, uint64 planCount);

    /// @notice A token's allowance, and what is left of it today, in the token's units.
    function allowanceOf(ISafe safe, address token) external view returns (uint256 perDay, uint256 left);

    /// @notice A plan's next run in Unix seconds, and the runs that are left with it; zeros unless it is open.
    function planOf(ISafe safe, uint64 planId) external view returns (uint40 dueAt, uint32 runs);

    /// @notice The heir that a partner has named since the key's last sign of life, or the zero address.
    function voteOf(ISafe safe, address partner) external view returns (address heir);

    /// @notice The heir that all partners name, and the Unix seconds from which it can take over: `NOTICE_SECONDS` after
    /// the last vote. Zeros if they do not agree.
    function recoveryOf(ISafe safe) external view returns (address heir, uint256 readyAt);

    // solhint-disable func-name-mixedcase
    /// @notice Wait of a plan that administers.
    function ADMIN_DELAY_SECONDS() external view returns (uint256);

    /// @notice Time in which a run can be made.
    function WINDOW_SECONDS() external view returns (uint256);

    /// @notice Least time between two runs of a plan.
    function MIN_REPEAT_SECONDS() external view returns (uint256);

    /// @notice Least idle time that a Safe may choose.
    function MIN_IDLE_SECONDS() external view returns (uint256);

    /// @notice Time from the last partner's vote to a recovery.
    function NOTICE_SECONDS() external view returns (uint256);
}
