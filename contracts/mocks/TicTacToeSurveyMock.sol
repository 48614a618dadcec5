// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "../game/IGame.sol";
import {GameCall, Rules} from "../game/libraries/GameCall.sol";

/// @notice All answers of the rules of tic-tac-toe about many states, in one call.
contract TicTacToeSurveyMock {
    uint256 private constant STATE_BYTES = 3;
    /// @dev One more than the number of cells, so that one move is out of range.
    uint256 private constant CELLS = 10;

    /// @dev For each state of three bytes: turn, over, share of player 0 and of player 1 (two bytes each), then the
    /// state after `expire`, then the state after each move of player 0 and of player 1; 0xffffff if refused.
    function survey(IGame rules, bytes calldata states) external view returns (bytes[] memory records) {
        records = new bytes[](states.length / STATE_BYTES);
        for (uint256 i = 0; i < records.length; ++i) {
            bytes memory state = states[i * STATE_BYTES:(i + 1) * STATE_BYTES];
            (, uint256 turn) = GameCall.turn(_withMaxGas(rules), state);
            (, bool over, uint256[] memory shares) = GameCall.outcome(_withMaxGas(rules), state, 2);
            (bool ok, bytes memory next) = GameCall.expire(_withMaxGas(rules), state);
            bytes memory moves = _orRejected(ok, next);
            for (uint256 j = 0; j < 2 * CELLS; ++j) {
                (ok, next) = GameCall.play(_withMaxGas(rules), state, j / CELLS, abi.encodePacked(uint8(j % CELLS)));
                moves = bytes.concat(moves, _orRejected(ok, next));
            }
            records[i] = abi.encodePacked(uint8(turn), over, uint16(shares[0]), uint16(shares[1]), moves);
        }
    }

    /// @dev One byte per state, with a bit for each of `turn`, `expire` and `outcome` that gives an answer.
    function accepted(IGame rules, bytes calldata states) external view returns (bytes memory results) {
        results = new bytes(states.length / STATE_BYTES);
        for (uint256 i = 0; i < results.length; ++i) {
            bytes memory state = states[i * STATE_BYTES:(i + 1) * STATE_BYTES];
            (bool turn, ) = GameCall.turn(_withMaxGas(rules), state);
            (bool expired, ) = GameCall.expire(_withMaxGas(rules), state);
            (bool ended, , ) = GameCall.outcome(_withMaxGas(rules), state, 2);
            results[i] = bytes1(uint8((turn ? 1 : 0) | (expired ? 2 : 0) | (ended ? 4 : 0)));
        }
    }

    function _orRejected(bool ok, bytes memory next) private pure returns (bytes memory) {
        return ok ? next : bytes(hex"ffffff");
    }

    function _withMaxGas(IGame rules) private pure returns (Rules) {
        return GameCall.rulesOf(rules, GameCall.MAX_GAS);
    }
}
