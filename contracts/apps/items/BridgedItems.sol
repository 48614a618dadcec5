// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC2981} from "@openzeppelin/contracts/interfaces/IERC2981.sol";
import {ERC1155} from "@openzeppelin/contracts/token/ERC1155/ERC1155.sol";
import {ERC1155Supply} from "@openzeppelin/contracts/token/ERC1155/extensions/ERC1155Supply.sol";
import {IERC165} from "@openzeppelin/contracts/utils/introspection/IERC165.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IOutbox} from "../../crosschain/IOutbox.sol";
import {AssetId} from "../../game/libraries/AssetId.sol";
import {ItemBridge} from "./ItemBridge.sol";

/// @title Bridged game items
/// @notice The remote chain's end of the item bridge (see `IItemBridge`). It is an ERC-1155 token that represents
/// items locked on the home chain, with the same token IDs as `GameAssets`. Tokens are minted when they arrive and
/// burned when they are sent back.
/// @dev The contract accepts messages only from the lockbox that is set in the constructor, and no other chain can be
/// linked. See `docs/specification/apps/items.md` for the message formats and invariants.
contract BridgedItems is ItemBridge, ERC1155Supply, IERC2981 {
    using AssetId for uint256;

    struct Description {
        address royaltyReceiver;
        uint16 royaltyBps;
        string uri;
    }

    uint256 private constant BPS = 10_000;

    mapping(uint256 itemId => Description) private _descriptions;

    /// @notice Deploys the token and permanently links it to the home chain's lockbox.
    /// @param manager The `AccessManager` that controls who can call `raiseLimit`.
    /// @param gateway The cross-chain gateway on this chain.
    /// @param homeChainId The ID of the chain on which `GameAssets` is deployed.
    /// @param lockbox The address of the `ItemLockbox` on the home chain.
    constructor(
        address manager,
        IOutbox gateway,
        uint64 homeChainId,
        address lockbox
    ) ItemBridge(manager, gateway) ERC1155("") {
        _link(homeChainId, lockbox);
    }

    /// @notice Returns the royalty for a sale (ERC-2981), as last received from `IItemLockbox.describe`. Both values
    /// are zero until the item has been described.
    function royaltyInfo(uint256 id, uint256 salePrice) external view returns (address receiver, uint256 amount) {
        Description storage description = _descriptions[id.itemOf()];
        return (description.royaltyReceiver, Math.mulDiv(salePrice, description.royaltyBps, BPS));
    }

    /// @notice Returns the item's metadata URI, as last received from `IItemLockbox.describe`. It is empty until the
    /// item has been described.
    function uri(uint256 id) public view override returns (string memory) {
        return _descriptions[id.itemOf()].uri;
    }

    /// @notice Returns true for the interface IDs of ERC-165, ERC-1155, the ERC-1155 metadata extension and ERC-2981.
    function supportsInterface(bytes4 interfaceId) public view override(ERC1155, IERC165) returns (bool) {
        return interfaceId == type(IERC2981).interfaceId || super.supportsInterface(interfaceId);
    }

    /// @inheritdoc ItemBridge
    function _take(uint64, uint256 id, uint64 amount) internal override {
        _burn(msg.sender, id, amount);
    }

    /// @inheritdoc ItemBridge
    function _give(uint64, address to, uint256 id, uint64 amount) internal override {
        _mint(to, id, amount, "");
    }

    /// @dev Handles a transfer or an item description (URI and royalty), and distinguishes them by length. A
    /// description is ABI-encoded, so its length is a multiple of 32 and never equals the 80 bytes of a transfer.
    function _processMessage(
        address gateway,
        bytes32 receiveId,
        bytes calldata sender,
        bytes calldata payload
    ) internal override {
        if (payload.length == TRANSFER_BYTES) return super._processMessage(gateway, receiveId, sender, payload);
        (uint256 itemId, address receiver, uint16 bps, string memory text) = abi.decode(
            payload,
            (uint256, address, uint16, string)
        );
        _descriptions[itemId] = Description(receiver, bps, text);
        emit URI(text, itemId);
    }
}
