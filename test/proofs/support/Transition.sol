// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {SessionExecutor} from "../../../contracts/layer2/SessionExecutor.sol";
import {BatchContext, Step} from "../../../contracts/layer2/libraries/LedgerAuthority.sol";
import {LedgerExecutor} from "../../../contracts/layer2/libraries/LedgerExecutor.sol";
import {LedgerLeafContext} from "../../../contracts/layer2/libraries/LedgerLeafContext.sol";
import {Leaves} from "../../../contracts/layer2/libraries/LedgerLeaves.sol";
import {LedgerTransaction, LedgerTx} from "../../../contracts/layer2/libraries/LedgerTransaction.sol";
import {LedgerWork} from "../../../contracts/layer2/libraries/LedgerWork.sol";

/// @notice Runs the real state transition and returns its leaves, of which `RollupVerifier` returns only the root.
contract Transition {
    SessionExecutor public immutable SESSIONS = new SessionExecutor();

    function execute(
        Leaves calldata leaves,
        BatchContext memory context,
        bytes memory body,
        bytes[] memory entries
    ) external view returns (Leaves memory, uint256[] memory results) {
        Step memory step;
        step.leaves = leaves;
        step.context = context;
        results = LedgerExecutor.execute(step, SESSIONS, body, entries);
        step.leaves.work += LedgerWork.ofChanges(leaves.indices, leaves.leaves, step.leaves.leaves);
        return (step.leaves, results);
    }

    /// @notice Returns the context hash with which a forced transaction names the leaves that its sender expects.
    function contextHashOf(Leaves memory leaves, bytes memory transaction) external pure returns (bytes32) {
        (, LedgerTx memory decoded, ) = LedgerTransaction.read(transaction, 0);
        return keccak256(LedgerLeafContext.wordsOf(leaves, decoded));
    }
}

/// @notice A game that accepts every move. A move has two bytes. The first is odd if the move ends the game, and the
/// second determines the first player's share. The state is the last move, followed by the number of players.
contract AnyMoveRules {
    function start(bytes calldata, uint256 players) external pure returns (bytes memory) {
        return abi.encodePacked(uint16(0), uint8(players));
    }

    function play(bytes calldata state, uint256, bytes calldata move) external pure returns (bytes memory) {
        return abi.encodePacked(move[:2], state[2]);
    }

    function expire(bytes calldata state) external pure returns (bytes memory) {
        return abi.encodePacked(hex"0107", state[2]);
    }

    function outcome(bytes calldata state) external pure returns (bool over, uint256[] memory shares) {
        shares = new uint256[](uint8(state[2]));
        shares[0] = uint256(uint8(state[1])) * 39;
        shares[1] = 10_000 - shares[0];
        return (uint8(state[0]) % 2 == 1, shares);
    }
}
