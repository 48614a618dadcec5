// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @title Payments with bounded gas, which no receiver and no token can make revert
/// @notice A payment gets a fixed amount of gas, copies at most one word of the returned data, and reports a failure as
/// `false`: the caller then records the amount as owed. Token zero is BNB.
library BoundedPayment {
    address internal constant BNB = address(0);
    /// @notice Gas beyond the stipend of 2,300: enough for a wallet contract that logs the receipt.
    uint256 internal constant BNB_GAS = 30_000;
    /// @notice Twice the gas of a transfer of a QSC with histories and votes of both sides.
    uint256 internal constant TOKEN_GAS = 400_000;
    /// @notice Gas besides the receiver's own: creation of a cold account with this value, and the code before the
    /// call.
    uint256 private constant RESERVE_GAS = 50_000;

    /// @dev With less gas the payment could fail although it would not otherwise: the caller could make it fail on
    /// purpose.
    error NotEnoughGasToPay(uint256 left, uint256 required);

    /// @notice Pays `amount` to `to`; returns true if it succeeded.
    function push(address token, address to, uint256 amount) internal returns (bool paid) {
        uint256 limit = token == BNB ? BNB_GAS : TOKEN_GAS;
        uint256 required = (limit * 64) / 63 + RESERVE_GAS;
        uint256 left = gasleft();
        if (left < required) revert NotEnoughGasToPay(left, required);
        if (token == BNB) {
            assembly ("memory-safe") {
                paid := call(limit, to, amount, 0, 0, 0, 0)
            }
            return paid;
        }
        bytes memory input = abi.encodeCall(IERC20.transfer, (to, amount));
        assembly ("memory-safe") {
            mstore(0, 0)
            paid := call(limit, token, 0, add(input, 32), mload(input), 0, 32)
            // As in OpenZeppelin's SafeERC20: the call returned true, or nothing and the token has code.
            let silent := and(iszero(returndatasize()), gt(extcodesize(token), 0))
            paid := and(paid, or(silent, and(gt(returndatasize(), 31), eq(mload(0), 1))))
        }
    }
}
