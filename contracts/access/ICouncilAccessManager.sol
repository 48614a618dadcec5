// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Access manager with a security council
/// @notice Extends OpenZeppelin's `AccessManager` with a security council: one account that can cancel any scheduled
/// call, including those of `ADMIN`, can suspend an account from scheduling calls, and can revoke a guardian
/// immediately. The council has no role, so it cannot call a restricted function or grant anything. Its power ends
/// after `COUNCIL_TERM_SECONDS` unless `ADMIN` appoints it again.
/// @dev A veto must not be easier to evade than to use. The size of a scheduled call is therefore limited, so that
/// `cancel` always fits in a transaction, and `cancelAll` cancels any number of calls at a constant cost.
interface ICouncilAccessManager {
    /// @notice Emitted when `council` becomes the security council until the Unix time `expiresAt`. The zero address
    /// means that there is no council.
    event CouncilAppointed(address indexed council, uint48 expiresAt);
    /// @notice Emitted when every call that `caller` has scheduled so far is cancelled. No `OperationCanceled` events
    /// are emitted for these calls.
    event AllOperationsCanceled(address indexed caller);
    /// @notice Emitted when the council suspends `account` until the Unix time `until`, or lifts its suspension, in
    /// which case `until` is 0. The next `CouncilAppointed` event ends every suspension.
    event SuspensionSet(address indexed account, uint48 until);

    /// @notice `account` is not the security council, or the council's term has ended.
    error NotActiveCouncil(address account);
    /// @notice The council has suspended `account`, which cannot schedule calls before the Unix time `until`.
    error AccountSuspended(address account, uint48 until);
    /// @notice `account` has never had the `GUARDIAN` role.
    error NeverGuardian(address account);
    /// @notice The council has not revoked a guardian since one was last appointed.
    error NoGuardianToReplace();
    /// @notice The call to schedule has `size` bytes of calldata, which is more than `max`.
    error ScheduledCallTooLarge(uint256 size, uint256 max);

    /// @notice Makes `account` the security council for `COUNCIL_TERM_SECONDS` from now, replacing the current council
    /// and its remaining term. Pass the current council to renew it, or the zero address to have none. This ends all
    /// suspensions. Requires the `ADMIN` role.
    /// @dev The current council can cancel this call like any other, so a hostile council stays until its term ends.
    function appointCouncil(address account) external;

    /// @notice Cancels every call that `caller` has scheduled so far. It can schedule the same calls again, with their
    /// full delay. Only `caller`, a member of `ADMIN` or the active council can call this.
    /// @dev Reverts with `NotActiveCouncil` for any other account.
    function cancelAll(address caller) external;

    /// @notice Cancels every call that `account` has scheduled, and prevents it from scheduling more. The suspension
    /// lasts for `SUSPENSION_SECONDS` from now, but not beyond the council's term. Call it again to renew it. Only the
    /// active council can call this.
    /// @dev This has the effect of cancelling each new call of `account`, which the council could do anyway. Calls that
    /// need no delay, including `cancel`, are not affected, so the council cannot disable a contract or the automatic
    /// pause. Reverts with `NotActiveCouncil` for any other account.
    function suspend(address account) external;

    /// @notice Ends the suspension of `account`. The calls that it cancelled stay cancelled. Only the active council
    /// can call this.
    /// @dev Reverts with `NotActiveCouncil` for any other account.
    function liftSuspension(address account) external;

    /// @notice Revokes the `GUARDIAN` and `PAUSER` roles of `account` immediately. Only the active council can call
    /// this.
    /// @dev Reverts with `NotActiveCouncil` for any other account, and with `NeverGuardian` if `account` was never
    /// granted `GUARDIAN`. A guardian therefore cannot keep `PAUSER` by renouncing `GUARDIAN`, and the council cannot
    /// disable the validator registry's automatic pause.
    function revokeGuardian(address account) external;

    /// @notice Grants `GUARDIAN` and `PAUSER` to `account` after the council has revoked a guardian, so that the network
    /// does not have to wait for the longer delay of `ADMIN`. Requires the `RECOVERY` role.
    /// @dev Reverts with `NoGuardianToReplace` unless `isGuardianVacant` is true.
    function replaceGuardian(address account) external;

    /// @notice Returns true if the council has revoked a guardian, and no account has been granted `GUARDIAN` since.
    function isGuardianVacant() external view returns (bool);

    /// @notice Returns the account that was last appointed as the security council, even if its term has ended.
    function council() external view returns (address);

    /// @notice Returns the Unix time from which the council has no power.
    function councilExpiresAt() external view returns (uint48);

    /// @notice Returns the Unix time from which `account` can schedule calls again, which may be in the past. Returns 0
    /// if its suspension was lifted, or if it has not been suspended since the council was last appointed.
    function suspendedUntil(address account) external view returns (uint48);

    /// @notice Returns true if `account` is the security council and its term has not ended.
    function isActiveCouncil(address account) external view returns (bool);

    /// @notice Returns the length of the council's term in seconds, which is two years of 365 days.
    function COUNCIL_TERM_SECONDS() external view returns (uint48);

    /// @notice Returns the maximum length of one suspension in seconds, which is 90 days.
    function SUSPENSION_SECONDS() external view returns (uint48);

    /// @notice Returns the maximum length of a scheduled call's calldata, in bytes.
    function MAX_SCHEDULED_BYTES() external view returns (uint256);
}
