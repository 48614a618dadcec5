// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Game rules extension for single-player games
/// @notice An extension of `IGame` that gives a game for one player a score, by which a site ranks each day's runs
/// (COS paper, section 4.2). No contract calls it, and a score pays no money.
/// @dev Implement it in the same contract as `IGame`. `start` receives the day's 32-byte seed as its setup.
interface IGameScore {
    /// @notice Returns the player's score in `state`, from 0 to 999,999,999. A higher score is better.
    function score(bytes calldata state) external pure returns (uint256 points);
}
