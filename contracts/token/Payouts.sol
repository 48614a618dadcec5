// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {IPayouts} from "./IPayouts.sol";
import {BoundedPayment} from "./libraries/BoundedPayment.sol";

/// @title Payouts
/// @notice Base contract that tracks amounts owed to accounts and lets them withdraw. See `IPayouts`.
/// @dev An inheriting contract holds the funds itself. It calls `_owe` to record a debt, or `_payOrOwe` to try a direct
/// payment first.
abstract contract Payouts is IPayouts, ReentrancyGuardTransient {
    /// @dev The token address that represents BNB.
    address internal constant BNB = address(0);

    mapping(address account => mapping(address token => uint256)) private _payouts;

    /// @inheritdoc IPayouts
    function withdraw(address token, address to) external nonReentrant returns (uint256 amount) {
        // Check
        if (to == address(0)) revert ZeroReceiver();
        amount = _owedTo(msg.sender, token);
        if (amount == 0) revert NothingOwed(token);

        // Effect
        _setOwed(msg.sender, token, 0);
        emit PayoutWithdrawn(msg.sender, token, to, amount);

        // Interaction
        _transferOut(token, to, amount);
    }

    /// @inheritdoc IPayouts
    function owed(address account, address token) external view returns (uint256) {
        return _owedTo(account, token);
    }

    /// @dev Adds to the amount that `account` can withdraw.
    function _owe(address account, address token, uint256 amount) internal {
        if (amount != 0) _setOwed(account, token, _owedTo(account, token) + amount);
    }

    /// @dev Tries to pay `account` with a limited amount of gas. If that fails, the amount is stored for withdrawal.
    function _payOrOwe(address account, address token, uint256 amount) internal {
        if (amount == 0 || BoundedPayment.push(token, account, amount)) return;
        _owe(account, token, amount);
        emit PayoutDeferred(account, token, amount);
    }

    /// @dev Sends `amount` of `token` to `to` with no gas limit, and reverts on failure. An inheriting contract that
    /// tracks its total debt overrides this function to lower that total.
    function _transferOut(address token, address to, uint256 amount) internal virtual {
        if (token == BNB) Address.sendValue(payable(to), amount);
        else SafeERC20.safeTransfer(IERC20(token), to, amount);
    }

    /// @dev Stores the amount of `token` that is owed to `account`. An inheriting contract that keeps these amounts in
    /// its own storage overrides both this function and `_owedTo`.
    function _setOwed(address account, address token, uint256 amount) internal virtual {
        _payouts[account][token] = amount;
    }

    function _owedTo(address account, address token) internal view virtual returns (uint256) {
        return _payouts[account][token];
    }
}
