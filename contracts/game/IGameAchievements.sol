// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Game rules extension for achievements
/// @notice An optional extension of `IGame` that awards achievements based on a game's final state. `GameQuests`
/// calls it to record each player's achievements.
/// @dev Implement it in the same contract as `IGame`. The same limits apply.
interface IGameAchievements {
    /// @notice Returns the achievements that each player earned in a game that ended in `state`.
    /// @return bitmaps One bitmap per player, with one bit per achievement. Each game defines what its bits mean.
    function achievements(bytes calldata state) external pure returns (uint256[] memory bitmaps);
}
