// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";

/// @title Gas-limited payments
/// @notice Sends BNB or ERC-20 tokens in such a way that neither the receiver nor the token can make the calling
/// contract revert. Each payment gets a fixed amount of gas, and at most one word of return data is copied. A failure
/// is reported as `false`, so that the caller can record the amount as owed.
/// @dev The zero address stands for BNB.
library BoundedPayment {
    address internal constant BNB = address(0);
    /// @dev The gas for a BNB payment, in addition to the 2,300 stipend. It is enough for a smart wallet that emits an
    /// event on receipt.
    uint256 internal constant BNB_GAS = 30_000;
    /// @dev The gas for a token payment. It is twice the cost of transferring a bridgeable token (QSC) when the
    /// histories and votes of both sides are updated.
    uint256 internal constant TOKEN_GAS = 400_000;
    /// @dev The gas that a payment needs in addition to the gas that it forwards. It covers the cost of sending value
    /// to a new, cold account, and the code that runs between the gas check and the call.
    uint256 private constant RESERVE_GAS = 50_000;

    /// @notice Too little gas is left to forward the payment's full gas limit. Retry with a higher transaction gas
    /// limit.
    /// @dev Without this check, a caller could make a payment fail on purpose by supplying too little gas.
    error NotEnoughGasToPay(uint256 left, uint256 required);

    /// @notice Tries to send `amount` of `token` to `to`.
    /// @dev Reverts with `NotEnoughGasToPay` if too little gas is left.
    /// @return paid True if the payment succeeded.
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
            // As in OpenZeppelin's SafeERC20, the token must return true, or have code and return no data.
            let noReturnData := and(iszero(returndatasize()), gt(extcodesize(token), 0))
            paid := and(paid, or(noReturnData, and(gt(returndatasize(), 31), eq(mload(0), 1))))
        }
    }
}
