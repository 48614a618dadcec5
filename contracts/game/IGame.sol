// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title A game's rules: one pure contract, the same bytecode on BSC, in a state channel and on layer 2
/// @notice Each result depends on the arguments alone: `PurityChecker` defines the permitted bytecode. Players, at most
/// 16, are numbered from 0. A state has 1 to 1,024 bytes, a setup or a move at most 256; a call gets the gas that
/// the game was registered with, 10,000 to 1,000,000.
/// A call that exceeds a limit, reverts, or returns anything but the exact ABI encoding changes nothing. Source: COS
/// paper (game registry and engine).
interface IGame {
    /// @notice Initial state. Reverts if the game does not support the setup or the number of players.
    /// @param setup The game's own options; empty for its default.
    /// @param players Number of players.
    function start(bytes calldata setup, uint256 players) external pure returns (bytes memory state);

    /// @notice State after `move`. Reverts if the move is illegal, out of turn, or the game is over.
    function play(bytes calldata state, uint256 player, bytes calldata move) external pure returns (bytes memory next);

    /// @notice Player to move; `type(uint256).max` if several players may move. Meaningless once the game is over.
    function turn(bytes calldata state) external pure returns (uint256 player);

    /// @notice State after a deadline passed without a move: late players lose. If it reverts or returns the same
    /// state, the venue ends the game and returns all stakes.
    function expire(bytes calldata state) external pure returns (bytes memory next);

    /// @notice Result of the game: each player's share of the pot.
    /// @return over True once no move is legal any more.
    /// @return shareBps One per player, in basis points that sum to 10,000 if `over`; meaningless before.
    function outcome(bytes calldata state) external pure returns (bool over, uint256[] memory shareBps);
}
