// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC1155} from "@openzeppelin/contracts/token/ERC1155/IERC1155.sol";

/// @title The account that holds the pieces which are locked for one chain
/// @notice `ItemLockbox` creates one for each link, and alone moves its pieces. It has no hook for batches, so they fail.
contract ItemCustody {
    address private immutable LOCKBOX = msg.sender;

    constructor(IERC1155 assets) {
        assets.setApprovalForAll(msg.sender, true);
    }

    /// @notice Accepts only the pieces that the lockbox locks, which it marks by `data`: no others could ever leave.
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
