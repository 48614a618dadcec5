// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice A plain implementation of the rollup's state tree, for leaves that occupy the lowest indices.
library StateTree {
    uint256 internal constant DEPTH = 32;

    function rootOf(bytes[] memory leaves) internal pure returns (bytes32 root) {
        (root, ) = prove(leaves, 0);
    }

    /// @notice Returns the root, and the Merkle path of the leaf at `index`.
    function prove(bytes[] memory leaves, uint256 index) internal pure returns (bytes32 root, bytes32[] memory path) {
        uint256 count = leaves.length;
        bytes32[] memory nodes = new bytes32[](count + 1);
        for (uint256 i = 0; i < count; ++i) if (leaves[i].length != 0) nodes[i] = keccak256(leaves[i]);
        path = new bytes32[](DEPTH);
        for (uint256 depth = 0; depth < DEPTH; ++depth) {
            nodes[count] = 0;
            path[depth] = nodes[(index >> depth) ^ 1];
            count = (count + 1) / 2;
            for (uint256 i = 0; i < count; ++i) {
                (bytes32 left, bytes32 right) = (nodes[2 * i], nodes[2 * i + 1]);
                nodes[i] = left | right == 0 ? bytes32(0) : keccak256(abi.encode(left, right));
            }
        }
        return (nodes[0], path);
    }

    /// @notice Returns the multiproof of the first `count` leaves, if all other leaves are empty.
    function multiproof(uint256 count) internal pure returns (bytes32[] memory) {
        uint256 siblings = 0;
        for (uint256 depth = 0; depth < DEPTH; ++depth) {
            siblings += count % 2;
            count = (count + 1) / 2;
        }
        return new bytes32[](siblings);
    }
}
