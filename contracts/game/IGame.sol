// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Game rules
/// @notice The interface that every game implements. A game's rules are one contract of pure functions that compute
/// the next game state from the current one. The same bytecode runs in three venues: directly on BNB Smart Chain
/// (`GameEngine`), in a state channel (`StateChannels`) and on layer 2. The venue stores the state, holds the wagers
/// and enforces the deadlines.
/// @dev Every result must depend on the arguments alone. `PurityChecker` defines which bytecode is allowed.
///
/// A game has at most 16 players, numbered from 0. A state is 1 to 1,024 bytes long, and a setup or a move is at most
/// 256 bytes (255 on layer 2). Each call receives the gas that the game was registered with, between 10,000 and
/// 1,000,000. A call fails, and its result is ignored, if it exceeds a limit, reverts or returns anything other than
/// the exact ABI encoding.
///
/// Source: COS paper (game registry and engine).
interface IGame {
    /// @notice Returns the initial state of a new game.
    /// @dev Must revert if the game does not support the setup or the number of players.
    /// @param setup Game-specific options. Empty bytes select the game's defaults.
    /// @param players Number of players.
    function start(bytes calldata setup, uint256 players) external pure returns (bytes memory state);

    /// @notice Returns the state after `player` makes `move`.
    /// @dev Must revert if the move is illegal, if it is not this player's turn, or if the game is over.
    function play(bytes calldata state, uint256 player, bytes calldata move) external pure returns (bytes memory next);

    /// @notice Returns the number of the player who moves next, or `type(uint256).max` if several players may move.
    /// The result has no meaning once the game is over.
    function turn(bytes calldata state) external pure returns (uint256 player);

    /// @notice Returns the state after a move deadline was missed. The players who failed to move should lose.
    /// @dev If this function reverts or returns the same state, the venue ends the game and refunds all wagers.
    function expire(bytes calldata state) external pure returns (bytes memory next);

    /// @notice Returns whether the game is over and, if so, each player's share of the pot (the sum of the wagers).
    /// @return over True once no legal move remains.
    /// @return shareBps One share per player, in basis points. The shares must sum to 10,000 if `over` is true.
    /// Otherwise their values are ignored.
    function outcome(bytes calldata state) external pure returns (bool over, uint256[] memory shareBps);
}
