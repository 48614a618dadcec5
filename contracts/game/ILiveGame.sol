// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Rules of a real-time game
/// @notice The functions that simulate a real-time match. A site's referee calls `tick` 30 times a second with the
/// players' inputs, and each player's page runs the same bytecode to predict the match. The state of the match, called
/// the world, never reaches a chain. Inherit `LiveGame`, which settles the match on layer 2.
/// @dev Each call receives 50,000 gas, whatever gas limit the game was registered with. A world is 1 to 1,024 bytes
/// long and is visible to every player. A match has two to four players, and must end within 9,000 ticks.
///
/// Source: COS paper (real-time competition between players).
interface ILiveGame {
    /// @notice Returns true. Clients and the sequencer use it to recognize a table whose setup is a referee's lock.
    function isLive() external pure returns (bool);

    /// @notice Returns the world at the start of a match.
    /// @param seed A random value that the referee draws once all wagers are paid.
    /// @param players Number of players.
    function begin(bytes32 seed, uint256 players) external pure returns (bytes memory world);

    /// @notice Returns the world one tick, or 1/30 of a second, later.
    /// @dev Must accept every input, because a modified page can send any value. A page that predicts the match may
    /// also pass a world in which the match is over, which should be returned unchanged.
    /// @param inputs Two bytes per player, big-endian. The value `0xffff` means that the player is absent.
    function tick(bytes calldata world, bytes calldata inputs) external pure returns (bytes memory next);

    /// @notice Returns whether the match is over and, if so, each player's share of the pot.
    /// @return over True once the match has a result.
    /// @return shareBps One share per player, in basis points. The shares must sum to 10,000 if `over` is true. The
    /// referee rounds them down to whole percents, and the first of the largest shares receives the remainder.
    function standing(bytes calldata world) external pure returns (bool over, uint256[] memory shareBps);
}
