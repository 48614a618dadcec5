// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "cos-gamenet/contracts/game/IGame.sol";
import {IGameScore} from "cos-gamenet/contracts/game/IGameScore.sol";
import {GameErrors} from "cos-gamenet/contracts/game/libraries/GameErrors.sol";

/// @title MyGame
/// @notice A marker sweeps across a track, and the player has five rounds to stop it on a target. The board runs the
/// clock, and each move is one byte: the tick at which the player stopped the marker.
/// @dev A state is the number of finished rounds, the points, and the hash that determines the targets.
contract MyGame is IGame, IGameScore {
    uint8 private constant ROUNDS = 5;
    uint8 private constant TRACK = 100;
    uint8 private constant BULLSEYE = 50;

    /// @inheritdoc IGame
    function start(bytes calldata setup, uint256 players) external pure returns (bytes memory state) {
        if (players != 1) revert GameErrors.PlayersOutOfRange(players, 1, 1);
        // The setup is the day's seed.
        return abi.encodePacked(uint8(0), uint8(0), keccak256(setup));
    }

    /// @inheritdoc IGame
    function play(bytes calldata state, uint256, bytes calldata move) external pure returns (bytes memory next) {
        uint8 round = uint8(state[0]);
        if (round == ROUNDS) revert GameErrors.GameIsOver();
        if (move.length != 1 || uint8(move[0]) >= 2 * TRACK) revert GameErrors.IllegalMove(move);
        // The marker moves one step per tick, from one end of the track to the other and back.
        uint8 miss = _distance(_distance(uint8(move[0]), TRACK), uint8(state[2 + round]) % TRACK);
        return abi.encodePacked(round + 1, uint8(state[1]) + (miss < BULLSEYE ? BULLSEYE - miss : 0), state[2:]);
    }

    /// @inheritdoc IGame
    function turn(bytes calldata) external pure returns (uint256 player) {
        return 0;
    }

    /// @inheritdoc IGame
    function expire(bytes calldata state) external pure returns (bytes memory next) {
        return abi.encodePacked(ROUNDS, state[1:]);
    }

    /// @inheritdoc IGame
    function outcome(bytes calldata state) external pure returns (bool over, uint256[] memory shareBps) {
        shareBps = new uint256[](1);
        (over, shareBps[0]) = (uint8(state[0]) == ROUNDS, 10_000);
    }

    /// @inheritdoc IGameScore
    function score(bytes calldata state) external pure returns (uint256 points) {
        return uint8(state[1]);
    }

    function _distance(uint8 a, uint8 b) private pure returns (uint8) {
        return a < b ? b - a : a - b;
    }
}
