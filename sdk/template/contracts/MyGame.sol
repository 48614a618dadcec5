// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "cos-gamenet/contracts/game/IGame.sol";
import {GameErrors} from "cos-gamenet/contracts/game/libraries/GameErrors.sol";

/// @title MyGame
/// @notice 21 stones lie on the table. Two players take turns, and each takes one, two or three stones. The player who
/// takes the last one wins the pot. A move is one byte: how many stones the player takes. An empty move resigns.
contract MyGame is IGame {
    uint256 private constant PLAYERS = 2;
    uint256 private constant STONES = 21;
    uint256 private constant MAX = 3;
    uint256 private constant WHOLE_POT = 10_000;

    /// @dev A state is these three numbers, one byte each.
    struct Table {
        // The player whose turn it is: 0 or 1.
        uint256 turn;
        // Stones that are left.
        uint256 stones;
        // 1 if that player has missed the deadline, or has resigned.
        uint256 late;
    }

    /// @inheritdoc IGame
    function start(bytes calldata setup, uint256 players) external pure returns (bytes memory state) {
        if (setup.length != 0) revert GameErrors.IllegalSetup(setup);
        if (players != PLAYERS) revert GameErrors.PlayersOutOfRange(players, PLAYERS, PLAYERS);
        return _write(Table({turn: 0, stones: STONES, late: 0}));
    }

    /// @inheritdoc IGame
    function play(bytes calldata state, uint256 player, bytes calldata move) external pure returns (bytes memory next) {
        Table memory table = _read(state);
        if (_isOver(table)) revert GameErrors.GameIsOver();
        if (move.length == 0 && player < PLAYERS) return _write(Table({turn: player, stones: table.stones, late: 1}));
        if (player != table.turn) revert GameErrors.NotYourTurn(player, table.turn);
        if (move.length != 1) revert GameErrors.IllegalMove(move);
        uint256 taken = uint8(move[0]);
        if (taken == 0 || taken > MAX || taken > table.stones) revert GameErrors.IllegalMove(move);

        table.stones -= taken;
        table.turn = _other(table.turn);
        return _write(table);
    }

    /// @inheritdoc IGame
    function turn(bytes calldata state) external pure returns (uint256 player) {
        return _read(state).turn;
    }

    /// @inheritdoc IGame
    function expire(bytes calldata state) external pure returns (bytes memory next) {
        Table memory table = _read(state);
        if (_isOver(table)) revert GameErrors.GameIsOver();
        table.late = 1;
        return _write(table);
    }

    /// @inheritdoc IGame
    function outcome(bytes calldata state) external pure returns (bool over, uint256[] memory shareBps) {
        Table memory table = _read(state);
        over = _isOver(table);
        // The player whose turn it is has lost: the other one took the last stone, or this one was late.
        shareBps = new uint256[](PLAYERS);
        shareBps[_other(table.turn)] = WHOLE_POT;
    }

    function _isOver(Table memory table) private pure returns (bool) {
        return table.stones == 0 || table.late == 1;
    }

    function _other(uint256 player) private pure returns (uint256) {
        return 1 - player;
    }

    function _write(Table memory table) private pure returns (bytes memory state) {
        return abi.encodePacked(uint8(table.turn), uint8(table.stones), uint8(table.late));
    }

    /// @dev Reverts for states that no game leads to: in a state channel, a state comes from the other player.
    function _read(bytes calldata state) private pure returns (Table memory table) {
        if (state.length != 3) revert GameErrors.IllegalState(state);
        table = Table({turn: uint8(state[0]), stones: uint8(state[1]), late: uint8(state[2])});
        bool inRange = table.turn < PLAYERS && table.stones <= STONES && table.late <= 1;
        // Player 0 begins, and nobody can be late after the last stone.
        bool isImpossible = table.late == 1 ? table.stones == 0 : table.stones == STONES && table.turn != 0;
        if (!inRange || isImpossible) revert GameErrors.IllegalState(state);
    }
}
