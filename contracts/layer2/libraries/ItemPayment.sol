// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC1155} from "@openzeppelin/contracts/token/ERC1155/IERC1155.sol";
import {IGameAssets} from "../../game/IGameAssets.sol";
import {BoundedPayment} from "../../token/libraries/BoundedPayment.sol";

/// @title Gas-limited item transfers
/// @notice Transfers ERC-1155 items in such a way that the receiver cannot make the calling contract revert. As in
/// `BoundedPayment`, each transfer gets a fixed amount of gas, which must also cover the receiver's hook. No return
/// data is copied, and a failure is reported as `false`.
library ItemPayment {
    /// @notice Gas limit for a transfer, including the receiver's hook. The transfer itself uses about 60,000 gas.
    uint256 internal constant GAS = 400_000;
    /// @notice Gas required on top of what is forwarded, to cover the code that runs between the gas check and the
    /// call.
    uint256 private constant RESERVE_GAS = 50_000;

    /// @notice Tries to transfer `amount` units of item `id` from this contract to `to`, and returns true on success.
    /// @dev Reverts with `NotEnoughGasToPay` if too little gas is left to forward `GAS`, so that a caller cannot make
    /// the transfer fail by supplying too little gas.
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
