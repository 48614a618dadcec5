// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title The sparse Merkle tree of the layer 2 state
/// @notice The tree has depth 32. A node is keccak256(left ‖ right), or zero if both children are zero.
/// `protocol/layer2/ledger/tree.ts` implements the same logic in TypeScript.
library LedgerTree {
    uint256 internal constant DEPTH = 32;

    error SiblingsMissing(uint256 given);
    error SiblingsLeft(uint256 given, uint256 used);

    /// @notice Computes the root from the hashes of several leaves and their multiproof. It overwrites both memory
    /// arrays.
    /// @param indices The leaf indices. There must be at least one, and they must be strictly ascending.
    /// @param nodes The hash of the leaf at each index.
    /// @param siblings The multiproof, ordered level by level from the leaves upward and by ascending index within each
    /// level. `LedgerTree.prove` in TypeScript returns this order.
    function multiproofRoot(
        uint256[] memory indices,
        bytes32[] memory nodes,
        bytes32[] calldata siblings
    ) internal pure returns (bytes32) {
        uint256 begin;
        assembly ("memory-safe") {
            begin := siblings.offset
        }
        uint256 end = begin;
        uint256 count = indices.length;
        for (uint256 depth = 0; depth < DEPTH; ++depth) (count, end) = _climb(indices, nodes, count, end);
        // If siblings are missing, the loop read past them in calldata. That is harmless, because this then reverts.
        uint256 used = (end - begin) >> 5;
        if (used > siblings.length) revert SiblingsMissing(siblings.length);
        if (used != siblings.length) revert SiblingsLeft(siblings.length, used);
        return nodes[0];
    }

    /// @notice Computes the root from a single leaf's hash and its Merkle path. Reverts unless there are exactly
    /// `DEPTH` siblings.
    function root(uint256 index, bytes32 leaf, bytes32[] calldata siblings) internal pure returns (bytes32 node) {
        if (siblings.length != DEPTH) revert SiblingsLeft(siblings.length, DEPTH);
        node = leaf;
        for (uint256 depth = 0; depth < DEPTH; (++depth, index >>= 1)) {
            node = index & 1 == 0 ? _node(node, siblings[depth]) : _node(siblings[depth], node);
        }
    }

    /// @dev Replaces the nodes of one level with their parents, in place. Two nodes with the same parent are hashed
    /// together, and any other node is hashed with the next sibling from calldata. This is written in assembly because
    /// a proof spends most of its gas here. It costs less than half of the plain version in `LedgerTreeMock`.
    /// @param count Number of nodes on this level. It must be at least one.
    /// @param sibling Calldata offset of the next unused sibling.
    /// @return parents Number of nodes on the next level.
    /// @return next Calldata offset of the next level's siblings.
    function _climb(
        uint256[] memory indices,
        bytes32[] memory nodes,
        uint256 count,
        uint256 sibling
    ) private pure returns (uint256 parents, uint256 next) {
        assembly ("memory-safe") {
            next := sibling
            // These byte offsets are relative to each array's length word, so the first element is at 32.
            let end := shl(5, add(count, 1))
            let to := 32
            for {
                let from := 32
            } lt(from, end) {
                to := add(to, 32)
            } {
                let index := mload(add(indices, from))
                let node := mload(add(nodes, from))
                from := add(from, 32)
                mstore(add(indices, to), shr(1, index))
                let other
                switch and(lt(from, end), eq(mload(add(indices, from)), or(index, 1)))
                case 0 {
                    other := calldataload(next)
                    next := add(next, 32)
                }
                default {
                    other := mload(add(nodes, from))
                    from := add(from, 32)
                }
                if or(node, other) {
                    let side := shl(5, and(index, 1))
                    mstore(side, node)
                    mstore(xor(side, 32), other)
                    node := keccak256(0, 64)
                }
                mstore(add(nodes, to), node)
            }
            parents := sub(shr(5, to), 1)
        }
    }

    function _node(bytes32 left, bytes32 right) private pure returns (bytes32 node) {
        if (left | right == 0) return 0;
        assembly ("memory-safe") {
            mstore(0, left)
            mstore(32, right)
            node := keccak256(0, 64)
        }
    }
}
