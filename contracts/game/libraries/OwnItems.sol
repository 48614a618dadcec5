// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Item lookup for game rules
/// @notice Lets a rules contract recognize the items of its own game.
/// @dev Rules are pure, so the game ID must be part of their bytecode, but that ID is only assigned at registration.
/// The rules are therefore compiled with a placeholder, which `cos-gamenet publish` replaces as a linker would. Until
/// it is replaced, the rules recognize no items.
library OwnItems {
    /// @dev The first eight bytes of `keccak256("cos-gamenet game number")`.
    uint256 private constant PLACEHOLDER = 0x49eacc178e35ea8d;

    /// @notice Returns the item's number within this game, starting at 1. Returns 0 if `item` is zero or belongs to
    /// another game.
    /// @param item A `GameAssets` token ID, as passed to `IGameItems.startWithItems`.
    function numberOf(uint256 item) internal pure returns (uint256) {
        return item >> 192 == PLACEHOLDER ? uint48(item >> 128) : 0;
    }
}
