// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "../game/IGame.sol";
import {GameCall, Rules} from "../game/libraries/GameCall.sol";

/// @notice `GameCall` as external functions. Results are encoded again, with dirty memory after them.
contract GameCallMock {
    function start(
        IGame rules,
        bytes calldata setup,
        uint256 players
    ) external view returns (bool ok, bytes memory state) {
        return GameCall.start(_withMaxGas(rules), setup, players);
    }

    function play(
        IGame rules,
        bytes calldata state,
        uint256 player,
        bytes calldata move
    ) external view returns (bool ok, bytes memory next) {
        return GameCall.play(_withMaxGas(rules), state, player, move);
    }

    function turn(IGame rules, bytes calldata state) external view returns (bool ok, uint256 player) {
        return GameCall.turn(_withMaxGas(rules), state);
    }

    function expire(IGame rules, bytes calldata state) external view returns (bool ok, bytes memory next) {
        return GameCall.expire(_withMaxGas(rules), state);
    }

    function outcome(
        IGame rules,
        bytes calldata state,
        uint256 players
    ) external view returns (bool ok, bool over, uint256[] memory shareBps) {
        return GameCall.outcome(_withMaxGas(rules), state, players);
    }

    /// @dev Two answers, returned after memory beyond each of them was used.
    function twice(IGame rules, bytes calldata state) external view returns (bytes memory first, bytes memory second) {
        (, first) = GameCall.expire(_withMaxGas(rules), state);
        bytes memory behind = abi.encode(type(uint256).max, type(uint256).max);
        (, second) = GameCall.expire(_withMaxGas(rules), state);
        assert(keccak256(behind) == keccak256(abi.encode(type(uint256).max, type(uint256).max)));
    }

    function _withMaxGas(IGame rules) private pure returns (Rules) {
        return GameCall.rulesOf(rules, GameCall.MAX_GAS);
    }
}
