// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRollupVerifier, Witness} from "./IRollupVerifier.sol";
import {SessionExecutor} from "./SessionExecutor.sol";
import {BatchContext, Step} from "./libraries/LedgerAuthority.sol";
import {LedgerExecutor} from "./libraries/LedgerExecutor.sol";
import {LedgerLeaves, Leaves} from "./libraries/LedgerLeaves.sol";
import {LedgerTree} from "./libraries/LedgerTree.sol";
import {LedgerState} from "./types/Ledger.sol";

/// @title RollupVerifier
/// @notice Re-executes one segment of a batch for a fraud proof. See `IRollupVerifier`.
contract RollupVerifier is IRollupVerifier {
    using LedgerLeaves for Leaves;

    /// @notice The contract that executes game session transactions for this verifier.
    SessionExecutor public immutable SESSIONS;

    constructor(SessionExecutor sessions) {
        SESSIONS = sessions;
    }

    /// @inheritdoc IRollupVerifier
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

    /// @dev Returns the state root after the leaves have been updated to their values in `leaves`. Reverts with
    /// `WrongRoot` unless `siblings` proves that those leaves had the hashes `before` in the tree with the root `root`.
    /// If there are no leaves, it returns `root` unchanged.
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
