// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Withdrawable payouts
/// @notice Tracks the amounts that a contract owes to accounts, and lets each account withdraw its balance (the pull
/// payment pattern). No role or pause can block a withdrawal.
/// @dev A token is an ERC-20 address, or the zero address for BNB. Amounts are in the token's smallest unit.
interface IPayouts {
    /// @notice Emitted when a direct payment fails and the amount is stored for the account to `withdraw` later.
    event PayoutDeferred(address indexed account, address indexed token, uint256 amount);
    /// @notice Emitted when `account` withdraws what it is owed to `to`.
    event PayoutWithdrawn(address indexed account, address indexed token, address to, uint256 amount);

    /// @notice The receiver is the zero address.
    error ZeroReceiver();
    /// @notice There is nothing to pay in this token.
    error NothingOwed(address token);

    /// @notice Sends everything that the caller is owed in `token` to `to`. Anyone can call this.
    /// @dev Reverts with `ZeroReceiver` if `to` is zero, and with `NothingOwed` if the caller is owed nothing. If the
    /// receiver or the token rejects the transfer, the call reverts and the amount stays owed.
    /// @return amount The amount sent.
    function withdraw(address token, address to) external returns (uint256 amount);

    /// @notice Returns the amount of `token` that `account` can withdraw.
    function owed(address account, address token) external view returns (uint256);
}
