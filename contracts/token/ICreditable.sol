// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Creditable reward recipient
/// @notice A contract that receives tokens and distributes them, such as the validators' `Delegation` contract. Senders
/// call `credit` instead of transferring directly, so that the recipient can account for each payment.
interface ICreditable {
    /// @notice Transfers tokens from the caller and adds them to the amount to distribute. Anyone can call this.
    /// @param amount The amount in the token's smallest unit, which the caller must have approved to this contract.
    function credit(uint256 amount) external;
}
