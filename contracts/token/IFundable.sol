// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Fundable reward stream
/// @notice A contract that receives tokens from a vault and releases them as rewards at a constant rate.
interface IFundable {
    /// @notice Transfers reward tokens from the caller and streams them until `newEnd`. Only the vault that was set at
    /// deployment can call this.
    /// @dev The contract measures the change in its balance, and streams the amount that it actually received.
    /// @param amount The amount in the token's smallest unit, which the caller must have approved to this contract.
    /// @param newEnd The Unix time at which the stream ends. It must be in the future and not before the current end.
    function fund(uint256 amount, uint64 newEnd) external;
}
