// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC1155} from "@openzeppelin/contracts/token/ERC1155/IERC1155.sol";

/// @title Item custody
/// @notice Holds the game items that are locked for one remote chain. `ItemLockbox` deploys one instance per linked
/// chain and is the only account that can move its tokens.
/// @dev The contract does not implement `onERC1155BatchReceived`, so batch transfers to it revert.
contract ItemCustody {
    address private immutable LOCKBOX = msg.sender;

    /// @notice Approves the deployer, which is the lockbox, to transfer all of this contract's tokens in `assets`.
    constructor(IERC1155 assets) {
        assets.setApprovalForAll(msg.sender, true);
    }

    /// @notice Accepts a transfer only if the lockbox makes it with non-empty `data`, which is how the lockbox marks
    /// tokens that it locks. Any other transfer is rejected, because those tokens could never be unlocked.
    function onERC1155Received(
        address operator,
        address,
        uint256,
        uint256,
        bytes calldata data
    ) external view returns (bytes4) {
        return operator == LOCKBOX && data.length != 0 ? msg.sig : bytes4(0);
    }
}
