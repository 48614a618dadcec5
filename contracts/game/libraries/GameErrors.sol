// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Standard errors for game rules
/// @notice Errors that game developers can use in their rules contracts. They only help with debugging, because the
/// game engine, state channels and layer 2 all ignore revert data.
library GameErrors {
    /// @notice The game does not support this number of players.
    error PlayersOutOfRange(uint256 players, uint256 min, uint256 max);
    /// @notice The game does not support this setup.
    error IllegalSetup(bytes setup);
    /// @notice The state is malformed or cannot be reached by legal moves.
    error IllegalState(bytes state);
    /// @notice The move is malformed or is not allowed in this state.
    error IllegalMove(bytes move);
    /// @notice It is not this player's turn.
    /// @param turn The player who moves next, or `type(uint256).max` if several other players may move.
    error NotYourTurn(uint256 player, uint256 turn);
    /// @notice The game is already over.
    error GameIsOver();
}
