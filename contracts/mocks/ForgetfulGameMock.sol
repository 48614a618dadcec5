// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "../game/IGame.sol";

/// @notice Rules for two players whose `play` forgets to refuse a move after the end. A state is `turn ‖ moves`, the
/// only move is 0x01. From the third move on the game is over, and the player who moved last has won.
contract ForgetfulGameMock is IGame {
    uint8 private constant MOVES = 3;

    error Rejected();

    function start(bytes calldata, uint256 players) external pure returns (bytes memory state) {
        if (players != 2) revert Rejected();
        return new bytes(2);
    }

    function play(bytes calldata state, uint256 player, bytes calldata move) external pure returns (bytes memory next) {
        if (player != uint8(state[0]) || move.length != 1 || move[0] != 0x01) revert Rejected();
        return abi.encodePacked(uint8(1 - player), uint8(state[1]) + 1);
    }

    function turn(bytes calldata state) external pure returns (uint256 player) {
        return uint8(state[0]);
    }

    function expire(bytes calldata state) external pure returns (bytes memory next) {
        return state;
    }

    function outcome(bytes calldata state) external pure returns (bool over, uint256[] memory shareBps) {
        shareBps = new uint256[](2);
        shareBps[1 - uint8(state[0])] = 10_000;
        return (uint8(state[1]) >= MOVES, shareBps);
    }
}
