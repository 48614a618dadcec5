// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC1155} from "@openzeppelin/contracts/token/ERC1155/IERC1155.sol";
import {IGameAssets} from "../../game/IGameAssets.sol";
import {BoundedPayment} from "../../token/libraries/BoundedPayment.sol";

/// @title Transfers of items with bounded gas, which no receiver can make revert
/// @notice Like `BoundedPayment`: a fixed amount of gas, which includes the receiver's hook; no returned data is
/// copied, and a failure is reported as `false`.
library ItemPayment {
    /// @notice Gas of the call; the transfer itself takes about 60,000.
    uint256 internal constant GAS = 400_000;
    /// @notice Gas for the code before the call.
    uint256 private constant RESERVE_GAS = 50_000;

    /// @notice Transfers this contract's items to `to`; returns true if it succeeded.
    function push(IGameAssets assets, address to, uint256 id, uint256 amount) internal returns (bool paid) {
        uint256 required = (GAS * 64) / 63 + RESERVE_GAS;
        uint256 left = gasleft();
        if (left < required) revert BoundedPayment.NotEnoughGasToPay(left, required);
        bytes memory input = abi.encodeCall(IERC1155.safeTransferFrom, (address(this), to, id, amount, ""));
        assembly ("memory-safe") {
            paid := call(GAS, assets, 0, add(input, 32), mload(input), 0, 0)
        }
    }
}
