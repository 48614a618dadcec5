// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Kind} from "../IGameAssets.sol";

/// @title Token ID encoding
/// @notice From the highest bit down, an ID consists of the game ID (64 bits), kind (8), trait flags (8), item number
/// (48) and serial number (128). The ID with serial 0 is the item ID, which all units of a stackable item share.
/// Tokens of a unique item have serials from 1.
/// @dev The kind and traits are part of the ID so that a transfer does not have to read the item's definition.
library AssetId {
    uint256 private constant GAME_SHIFT = 192;
    uint256 private constant KIND_SHIFT = 184;
    uint256 private constant NUMBER_SHIFT = 128;
    uint256 private constant UNIQUE = 1 << 176;
    uint256 private constant BOUND = 1 << 177;

    /// @notice Encodes an item ID, which is a token ID with serial number 0.
    /// @dev `gameId` must fit in 64 bits and `number` in 48 bits, which this function does not check. Both start at 1.
    function ofItem(
        uint256 gameId,
        Kind kind,
        bool unique,
        bool bound,
        uint256 number
    ) internal pure returns (uint256 itemId) {
        itemId = (gameId << GAME_SHIFT) | (uint256(kind) << KIND_SHIFT) | (number << NUMBER_SHIFT);
        if (unique) itemId |= UNIQUE;
        if (bound) itemId |= BOUND;
    }

    function gameOf(uint256 id) internal pure returns (uint256) {
        return id >> GAME_SHIFT;
    }

    /// @notice Returns the item ID of a token by clearing its serial number.
    function itemOf(uint256 id) internal pure returns (uint256) {
        return id ^ uint128(id);
    }

    function serialOf(uint256 id) internal pure returns (uint256) {
        return uint128(id);
    }

    function isKind(uint256 id, Kind kind) internal pure returns (bool) {
        return uint8(id >> KIND_SHIFT) == uint8(kind);
    }

    function isUnique(uint256 id) internal pure returns (bool) {
        return id & UNIQUE != 0;
    }

    function isBound(uint256 id) internal pure returns (bool) {
        return id & BOUND != 0;
    }
}
