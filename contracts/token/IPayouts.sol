// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Payouts: amounts that a contract owes to an account, until the account withdraws them
/// @notice A token is an ERC-20, or BNB as address zero; amounts are in its smallest unit. No role and no pause stops a
/// withdrawal.
interface IPayouts {
    /// @dev A direct payment failed; the account can withdraw the amount.
    event PayoutKept(address indexed account, address indexed token, uint256 amount);
    event PayoutWithdrawn(address indexed account, address indexed token, address to, uint256 amount);

    error ZeroReceiver();
    error NothingOwed(address token);

    /// @notice Pays everything that the caller is owed in `token`. Reverts with `ZeroReceiver`, `NothingOwed`, and if
    /// the receiver or the token refuses: then the amount stays owed.
    /// @param to Receiver; not zero.
    function withdraw(address token, address to) external returns (uint256 amount);

    /// @notice Amount that `account` can withdraw.
    function owed(address account, address token) external view returns (uint256);
}
