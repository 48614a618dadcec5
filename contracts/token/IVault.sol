// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IFundable} from "./IFundable.sol";

/// @title Vault: holds tokens and spends them as governance decides
/// @notice It takes the token with each call, because the vaults exist before COS, whose constructor mints to them.
/// `constructor(address authority)`. Its COS is delegated to itself, and it can neither vote nor delegate. Amounts are
/// in the token's smallest unit.
interface IVault {
    event VaultApproved(address indexed token, address indexed spender, uint256 amount);
    event VaultFunded(address indexed token, address indexed target, uint256 amount, uint64 newEnd);
    event VaultTransferred(address indexed token, address indexed to, uint256 amount);

    /// @dev The target took a different amount than it was funded with.
    error FundingMismatch(uint256 taken, uint256 amount);

    /// @notice Allows `spender`, a schedule or an airdrop, to take up to `amount`; 0 revokes the allowance. Treasurer
    /// only.
    function approve(IERC20 token, address spender, uint256 amount) external;

    /// @notice Funds `target` with exactly `amount`, in one step. Replaces an allowance that `approve` gave the target,
    /// and leaves it at 0. Treasurer only; reverts with FundingMismatch, or as the target does.
    /// @param newEnd Unix seconds until which the target streams the amount.
    function fund(IERC20 token, IFundable target, uint256 amount, uint64 newEnd) external;

    /// @notice Pays `amount` to `to`. Treasurer only.
    function transfer(IERC20 token, address to, uint256 amount) external;
}
