// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Game rules extension for items
/// @notice An optional extension of `IGame` that lets players bring an item into a game. Layer 2 calls
/// `startWithItems` instead of `IGame.start` if the session's creator presented an item or allowed items.
/// @dev Implement it in the same contract as `IGame`. The same limits apply.
interface IGameItems {
    /// @notice Returns the initial state of a new game in which players may use items.
    /// @dev Must revert if the game does not support the setup or the number of players.
    /// @param items One entry per player: the `GameAssets` token ID of an item that the player held when joining, or
    /// 0 for none. The item may belong to any game.
    function startWithItems(bytes calldata setup, uint256[] calldata items) external pure returns (bytes memory state);
}
