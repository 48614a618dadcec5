// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Create2} from "@openzeppelin/contracts/utils/Create2.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IOutbox} from "../../crosschain/IOutbox.sol";
import {IGameAssets, Item} from "../../game/IGameAssets.sol";
import {AssetId} from "../../game/libraries/AssetId.sol";
import {IItemLockbox} from "./IItemLockbox.sol";
import {ItemBridge} from "./ItemBridge.sol";
import {ItemCustody} from "./ItemCustody.sol";

/// @title ItemLockbox
/// @notice Locks game items on the home chain while they are bridged to a remote chain. See `IItemLockbox` for the
/// API and `docs/specification/apps/items.md` for the invariants.
contract ItemLockbox is IItemLockbox, ItemBridge {
    /// @dev Extra delivery gas per byte of a URI. The counterpart stores the URI, at 22,100 gas per 32 bytes, and
    /// emits it in an event.
    uint256 private constant GAS_PER_URI_BYTE = 750;

    /// @inheritdoc IItemLockbox
    IGameAssets public immutable ASSETS;
    bytes32 private immutable CUSTODY_HASH;

    /// @param manager The `AccessManager` that controls who can call `link` and `raiseLimit`.
    /// @param gateway The cross-chain gateway on the home chain.
    /// @param assets The ERC-1155 contract whose tokens are bridged.
    constructor(address manager, IOutbox gateway, IGameAssets assets) ItemBridge(manager, gateway) {
        ASSETS = assets;
        CUSTODY_HASH = keccak256(abi.encodePacked(type(ItemCustody).creationCode, abi.encode(assets)));
    }

    /// @inheritdoc IItemLockbox
    function link(uint64 chainId, address counterpart) external restricted {
        _link(chainId, counterpart);
        new ItemCustody{salt: bytes8(chainId)}(ASSETS);
    }

    /// @inheritdoc IItemLockbox
    function describe(uint64 chainId, uint256 id, uint256 gasLimit) external payable returns (bytes32 sendId) {
        (bytes memory payload, uint256 minGas) = _description(id);
        return _post(chainId, payload, 0, Math.max(gasLimit, minGas));
    }

    /// @inheritdoc IItemLockbox
    function describeFee(uint64 chainId, uint256 id, uint256 gasLimit) external view returns (uint256) {
        (bytes memory payload, uint256 minGas) = _description(id);
        return GATEWAY.quote(chainId, payload.length, Math.max(gasLimit, minGas));
    }

    /// @inheritdoc IItemLockbox
    function locked(uint64 chainId, uint256 id) external view returns (uint256) {
        return ASSETS.balanceOf(custodyOf(chainId), id);
    }

    /// @inheritdoc IItemLockbox
    function custodyOf(uint64 chainId) public view returns (address) {
        return Create2.computeAddress(bytes8(chainId), CUSTODY_HASH);
    }

    /// @inheritdoc ItemBridge
    function _take(uint64 chainId, uint256 id, uint64 amount) internal override {
        ASSETS.safeTransferFrom(msg.sender, custodyOf(chainId), id, amount, "lock");
    }

    /// @inheritdoc ItemBridge
    function _give(uint64 chainId, address to, uint256 id, uint64 amount) internal override {
        ASSETS.safeTransferFrom(custodyOf(chainId), to, id, amount, "");
    }

    function _description(uint256 id) private view returns (bytes memory payload, uint256 minGas) {
        Item memory item = ASSETS.itemOf(id);
        payload = abi.encode(AssetId.itemOf(id), item.royaltyReceiver, item.royaltyBps, item.uri);
        minGas = MIN_MESSAGE_GAS + GAS_PER_URI_BYTE * bytes(item.uri).length;
    }
}
