// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {SessionExecutor} from "./SessionExecutor.sol";
import {BatchContext, Step} from "./libraries/LedgerAuthority.sol";
import {LedgerExecutor} from "./libraries/LedgerExecutor.sol";
import {LedgerLeaves, Leaves} from "./libraries/LedgerLeaves.sol";
import {LedgerTree} from "./libraries/LedgerTree.sol";
import {LedgerState} from "./types/Ledger.sol";

/// @notice The state leaves and L1 queue entries needed to re-execute one segment.
/// @param indices Indices of the leaves, strictly ascending, including those that the segment may append.
/// @param leaves Bytes of each leaf before execution. An empty leaf has no bytes.
/// @param siblings The sibling hashes of the leaves' Merkle multiproof, level by level in ascending order.
/// @param entries The L1 queue entries that the segment consumes, in order.
struct Witness {
    uint256[] indices;
    bytes[] leaves;
    bytes32[] siblings;
    bytes[] entries;
}

/// @title RollupVerifier
/// @notice Re-executes one segment of a batch for a fraud proof. It has no storage or roles. A wrong or incomplete
/// witness reverts, so it can never make a valid transaction appear invalid.
contract RollupVerifier {
    using LedgerLeaves for Leaves;

    /// @notice Contract that executes the transactions of sessions.
    SessionExecutor public immutable SESSIONS;

    /// @notice The witness does not match the state root before the segment.
    error WrongRoot(bytes32 given, bytes32 expected);

    constructor(SessionExecutor sessions) {
        SESSIONS = sessions;
    }

    /// @notice State after `body` was executed from `state`. Source: COS paper (rollup).
    /// @return stateAfter The new state.
    /// @return results Result code of each entry and transaction (`LedgerResult`), in order.
    function execute(
        LedgerState calldata state,
        BatchContext calldata context,
        bytes calldata body,
        Witness calldata witness
    ) external view returns (LedgerState memory stateAfter, uint256[] memory results) {
        Step memory step;
        (step.context, step.queue) = (context, state.queue);
        step.leaves = Leaves(witness.indices, witness.leaves, state.nextLeaf, state.gas);
        step.leaves.requireAscending();
        bytes32[] memory before = _hashes(step.leaves.leaves);
        results = LedgerExecutor.execute(step, SESSIONS, body, witness.entries);
        bytes32 root = _rootAfter(state.root, before, step.leaves, witness.siblings);
        stateAfter = LedgerState(root, uint32(step.leaves.next), uint64(step.queue), uint64(step.leaves.gas));
    }

    /// @dev Reverts unless the leaves had the hashes `before` in the tree with this root.
    function _rootAfter(
        bytes32 root,
        bytes32[] memory before,
        Leaves memory leaves,
        bytes32[] calldata siblings
    ) private pure returns (bytes32) {
        if (before.length == 0) return root;
        (bytes32 given, bytes32 current) = LedgerTree.roots(leaves.indices, before, _hashes(leaves.leaves), siblings);
        if (given != root) revert WrongRoot(given, root);
        return current;
    }

    function _hashes(bytes[] memory leaves) private pure returns (bytes32[] memory hashes) {
        hashes = new bytes32[](leaves.length);
        for (uint256 i = 0; i < leaves.length; ++i) {
            if (leaves[i].length != 0) hashes[i] = keccak256(leaves[i]);
        }
    }
}
