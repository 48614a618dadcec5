// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {IFundable} from "./IFundable.sol";

/// @title Token vault
/// @notice Holds ERC-20 tokens, such as the ecosystem and airdrop allocations of COS, and spends them as governance
/// decides. The vault has no function to vote with the tokens that it holds, or to delegate them.
/// @dev Each function takes the token as a parameter, because the vaults are deployed before the COS token, whose
/// constructor mints to them. Amounts are in the token's smallest unit.
interface IVault {
    /// @notice Emitted when `approve` sets the allowance of `spender`.
    event VaultApproved(address indexed token, address indexed spender, uint256 amount);
    /// @notice Emitted when the vault funds the reward stream of `target` until the Unix time `newEnd`.
    event VaultFunded(address indexed token, address indexed target, uint256 amount, uint64 newEnd);
    /// @notice Emitted when `transfer` sends tokens to `to`.
    event VaultTransferred(address indexed token, address indexed to, uint256 amount);

    /// @notice The target took `taken` from the vault instead of exactly `amount`.
    error FundingMismatch(uint256 taken, uint256 amount);

    /// @notice Sets the allowance of `spender`, which is typically an airdrop. An amount of 0 revokes the allowance.
    /// Requires the `TREASURER` role.
    /// @dev An allowance stays valid when the role changes hands. `spendersOf` lists the accounts that may have one.
    function approve(IERC20 token, address spender, uint256 amount) external;

    /// @notice Approves `target` and calls its `fund` function in one step, to add exactly `amount` to its reward
    /// stream. Any earlier allowance of the target is overwritten, and none is left afterward. Requires the `TREASURER`
    /// role.
    /// @dev Reverts with `FundingMismatch` if the target takes a different amount. Errors of the target are passed on.
    /// @param newEnd The Unix time until which the target streams the amount.
    function fund(IERC20 token, IFundable target, uint256 amount, uint64 newEnd) external;

    /// @notice Sends `amount` of `token` to `to`. Requires the `TREASURER` role.
    function transfer(IERC20 token, address to, uint256 amount) external;

    /// @notice Returns a page of the accounts that the vault has approved for `token` and not revoked since. Every
    /// account with an allowance is in the list. An account that has used up its allowance stays in it until revoked.
    /// @dev The order can change when an allowance is revoked.
    /// @param start The index of the first account.
    /// @param end The index after the last account. It may exceed the length of the list.
    function spendersOf(IERC20 token, uint256 start, uint256 end) external view returns (address[] memory);
}
