// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice A state of the ledger.
/// @param root Root of the tree of leaves.
/// @param nextLeaf First index that was never used.
/// @param queue Number of consumed entries of the queue.
/// @param gas Gas granted to calls of rules so far: each adds its game's `callGas`, whatever it uses or answers.
struct LedgerState {
    bytes32 root;
    uint32 nextLeaf;
    uint64 queue;
    uint64 gas;
}

using {stateHash} for LedgerState global;

/// @dev keccak256(root ‖ nextLeaf ‖ queue ‖ gas): commits to the entire state.
function stateHash(LedgerState memory state) pure returns (bytes32) {
    return keccak256(abi.encodePacked(state.root, state.nextLeaf, state.queue, state.gas));
}
