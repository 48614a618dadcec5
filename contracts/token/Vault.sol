// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {EnumerableSet} from "@openzeppelin/contracts/utils/structs/EnumerableSet.sol";
import {IFundable} from "./IFundable.sol";
import {IVault} from "./IVault.sol";

/// @title Vault
/// @notice Holds ERC-20 tokens, which only the `TREASURER` role can transfer, approve or use to fund rewards. See
/// `IVault`.
contract Vault is IVault, AccessManaged, ReentrancyGuardTransient {
    using EnumerableSet for EnumerableSet.AddressSet;
    using SafeERC20 for IERC20;

    mapping(IERC20 token => EnumerableSet.AddressSet) private _spenders;

    /// @notice Deploys an empty vault.
    /// @param authority The `AccessManager` that controls who can spend the vault's tokens.
    constructor(address authority) AccessManaged(authority) {}

    /// @inheritdoc IVault
    function approve(IERC20 token, address spender, uint256 amount) external restricted {
        emit VaultApproved(address(token), spender, amount);
        _approve(token, spender, amount);
    }

    /// @inheritdoc IVault
    function fund(IERC20 token, IFundable target, uint256 amount, uint64 newEnd) external restricted nonReentrant {
        uint256 before = token.balanceOf(address(this));
        emit VaultFunded(address(token), address(target), amount, newEnd);
        token.forceApprove(address(target), amount);
        target.fund(amount, newEnd);
        uint256 taken = before - token.balanceOf(address(this));
        if (taken != amount) revert FundingMismatch(taken, amount);
        // Another spender may have taken the amount in the target's place, which leaves the target's allowance unused.
        _approve(token, address(target), 0);
    }

    /// @inheritdoc IVault
    function transfer(IERC20 token, address to, uint256 amount) external restricted nonReentrant {
        emit VaultTransferred(address(token), to, amount);
        token.safeTransfer(to, amount);
    }

    /// @inheritdoc IVault
    function spendersOf(IERC20 token, uint256 start, uint256 end) external view returns (address[] memory) {
        return _spenders[token].values(start, end);
    }

    function _approve(IERC20 token, address spender, uint256 amount) private {
        if (amount == 0) _spenders[token].remove(spender);
        else _spenders[token].add(spender);
        token.forceApprove(spender, amount);
    }
}
