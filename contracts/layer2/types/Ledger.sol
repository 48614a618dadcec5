// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice The layer 2 state (the ledger): a Merkle root and three counters.
/// @param root Root of the Merkle tree whose leaves are accounts, balances, items, games, sessions and withdrawals.
/// @param nextLeaf The lowest leaf index that has never been used.
/// @param queue Total number of L1 queue entries consumed.
/// @param work Total work that executing all segments so far has caused a follower. See `LedgerWork`.
struct LedgerState {
    bytes32 root;
    uint32 nextLeaf;
    uint64 queue;
    uint64 work;
}

using {stateHash} for LedgerState global;

/// @dev Returns `keccak256(root ‖ nextLeaf ‖ queue ‖ work)`, which commits to the entire state.
function stateHash(LedgerState memory state) pure returns (bytes32) {
    return keccak256(abi.encodePacked(state.root, state.nextLeaf, state.queue, state.work));
}
