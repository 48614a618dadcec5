// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Play with items, an optional addition to a game's rules
/// @notice In the same contract as `IGame` and under the same limits. Layer 2 calls it in place of `IGame.start` for a
/// session whose opener has shown an item.
interface IGameItems {
    /// @notice Initial state. Reverts if the game does not support the setup or the number of players.
    /// @param items One per player: the id of an item of `GameAssets`, of any game, that the player held when taking
    /// the seat; 0 for none.
    function startWithItems(bytes calldata setup, uint256[] calldata items) external pure returns (bytes memory state);
}
