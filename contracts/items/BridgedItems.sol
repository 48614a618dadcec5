// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC2981} from "@openzeppelin/contracts/interfaces/IERC2981.sol";
import {ERC1155} from "@openzeppelin/contracts/token/ERC1155/ERC1155.sol";
import {ERC1155Supply} from "@openzeppelin/contracts/token/ERC1155/extensions/ERC1155Supply.sol";
import {IERC165} from "@openzeppelin/contracts/utils/introspection/IERC165.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IOutbox} from "../crosschain/IOutbox.sol";
import {AssetId} from "../game/libraries/AssetId.sol";
import {ItemBridge} from "./ItemBridge.sol";

/// @title The home chain's items on another chain
/// @notice An ERC-1155 token with the ids of `GameAssets`. Only the lockbox that its constructor names can make it mint.
/// See `IItemBridge` and `DESIGN.md`.
contract BridgedItems is ItemBridge, ERC1155Supply, IERC2981 {
    using AssetId for uint256;

    struct Description {
        address royaltyReceiver;
        uint16 royaltyBps;
        string uri;
    }

    uint256 private constant BPS = 10_000;

    mapping(uint256 itemId => Description) private _descriptions;

    constructor(
        address manager,
        IOutbox gateway,
        uint64 homeChainId,
        address lockbox
    ) ItemBridge(manager, gateway) ERC1155("") {
        _link(homeChainId, lockbox);
    }

    /// @notice The royalty that `IItemLockbox.describe` copied last; none before.
    function royaltyInfo(uint256 id, uint256 salePrice) external view returns (address receiver, uint256 amount) {
        Description storage description = _descriptions[id.itemOf()];
        return (description.royaltyReceiver, Math.mulDiv(salePrice, description.royaltyBps, BPS));
    }

    /// @notice The URI that `IItemLockbox.describe` copied last; empty before.
    function uri(uint256 id) public view override returns (string memory) {
        return _descriptions[id.itemOf()].uri;
    }

    /// @notice ERC-165: ERC-1155 with its metadata, and ERC-2981.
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

    /// @dev A description consists of whole words, so it never has the length of a transfer.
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
