// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Emission schedule
/// @notice Releases a token budget to one recipient over seven phases of four years (1,460 days) each. By default, the
/// first phase releases half of the budget and each later phase half as much as the one before, except that the last
/// two are equal. Within a phase, tokens become due at a constant rate per second.
///
/// There are two implementations. `ReleaseSchedule` pays out tokens that it holds, and `IssuanceSchedule` mints new
/// ones.
/// @dev Phases are numbered from 0 to 6. Amounts are in the token's smallest unit. Source: QOS paper (issuance).
interface IEmission {
    /// @notice Emitted when tokens are released to the recipient.
    event Emitted(address indexed to, uint256 amount);
    /// @notice Emitted when the recipient is set.
    event RecipientSet(address indexed recipient);
    /// @notice Emitted when the total amount of a future phase is changed.
    event PhaseSet(uint256 indexed phase, uint256 total);

    /// @notice The recipient is the zero address.
    error ZeroRecipient();
    /// @notice The phase number is not below `count`, the number of phases.
    error UnknownPhase(uint256 phase, uint256 count);
    /// @notice The phase began at the Unix time `start`, so it can no longer be changed.
    error PhaseBegun(uint256 timestamp, uint256 start);
    /// @notice The phase begins in `notice` seconds, which is less than `minNotice`. Until it begins, it can only be
    /// reset to its default amount.
    error NoticeTooShort(uint256 notice, uint256 minNotice);
    /// @notice The amounts of all phases would add up to more than the budget.
    error BudgetExceeded(uint256 total, uint256 budget);

    /// @notice Pays the recipient all tokens that have become due since the last release. Anyone can call this.
    /// @dev If the tokens cannot be transferred or minted, the call reverts and the amount stays due.
    /// @return amount The amount paid. If nothing is due, it is 0 and the call changes nothing.
    function release() external returns (uint256 amount);

    /// @notice Changes the recipient of all future releases. This includes any amount that is already due, so call
    /// `release` first to pay that to the old recipient. Requires the `TREASURER` role.
    /// @dev Reverts with `ZeroRecipient` for the zero address.
    function setRecipient(address recipient) external;

    /// @notice Changes the amount that a future phase releases. Requires the `PARAMETERS` role. The governor can hold
    /// that role, and the guardian can cancel the scheduled call. In the last 180 days before a phase begins, it can
    /// only be reset to its default amount, and only if the budget allows it.
    /// @dev Reverts with `UnknownPhase` if the phase does not exist, with `PhaseBegun` once it has started, with
    /// `NoticeTooShort` for any other amount than the default in those 180 days, and with `BudgetExceeded` if all
    /// phases together would exceed `BUDGET`.
    /// @param total The new amount for the whole phase, in the token's smallest unit.
    function setPhase(uint256 phase, uint128 total) external;

    /// @notice Returns the amount that `release` would pay now.
    function releasable() external view returns (uint256);

    /// @notice Returns the total amount released so far.
    function released() external view returns (uint256);

    /// @notice Returns the account that receives the next release.
    function recipient() external view returns (address);

    /// @notice Returns the amount and time range of a phase.
    /// @dev Reverts with `UnknownPhase` if `phase` is above 6.
    /// @return total The amount released over the whole phase.
    /// @return start The Unix time at which the phase begins.
    /// @return end The Unix time at which the phase ends, exclusive.
    function phaseOf(uint256 phase) external view returns (uint256 total, uint256 start, uint256 end);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the maximum amount that all phases together can release.
    function BUDGET() external view returns (uint128);

    /// @notice Returns the Unix time at which phase 0 begins.
    function START() external view returns (uint64);
}
