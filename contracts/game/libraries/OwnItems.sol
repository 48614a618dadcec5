// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title A game's own items, for its rules
/// @notice Rules are pure, so their game's number must be in their code, and it is known only at the registration. They
/// are compiled with a placeholder, which `cos-gamenet publish` replaces, as a linker does. Unlinked rules honour no item.
library OwnItems {
    /// @dev The first eight bytes of `keccak256("cos-gamenet game number")`.
    uint256 private constant PLACEHOLDER = 0x49eacc178e35ea8d;

    /// @notice Number of an item in this game, from 1; 0 for no item, and for one of another game.
    /// @param item An id of `GameAssets`, as `IGameItems.startWithItems` gets it.
    function numberOf(uint256 item) internal pure returns (uint256) {
        return item >> 192 == PLACEHOLDER ? uint48(item >> 128) : 0;
    }
}
