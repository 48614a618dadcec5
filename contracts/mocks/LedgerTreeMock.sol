// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerTree} from "../layer2/libraries/LedgerTree.sol";

/// @notice `LedgerTree` as an external function, and its plain twin for comparisons of results and gas.
contract LedgerTreeMock {
    /// @dev Nodes of one level, ascending.
    struct Nodes {
        uint256[] indices;
        bytes32[] hashes;
        uint256 count;
        uint256 used;
    }

    error SiblingsMissing(uint256 given);
    error SiblingsLeft(uint256 given, uint256 used);

    /// @notice The root, and the gas of its computation.
    function multiproofRoot(
        uint256[] calldata indices,
        bytes32[] calldata hashes,
        bytes32[] calldata siblings
    ) external view returns (bytes32 root, uint256 gasUsed) {
        Nodes memory nodes = Nodes(indices, hashes, 0, 0);
        uint256 left = gasleft();
        root = LedgerTree.multiproofRoot(nodes.indices, nodes.hashes, siblings);
        gasUsed = left - gasleft();
    }

    function singleRoot(uint256 index, bytes32 leaf, bytes32[] calldata siblings) external pure returns (bytes32) {
        return LedgerTree.root(index, leaf, siblings);
    }

    function plainRoot(
        uint256[] calldata indices,
        bytes32[] calldata hashes,
        bytes32[] calldata siblings
    ) external view returns (bytes32 root, uint256 gasUsed) {
        Nodes memory nodes = Nodes(indices, hashes, indices.length, 0);
        uint256 left = gasleft();
        for (uint256 depth = 0; depth < LedgerTree.DEPTH; ++depth) _climb(nodes, siblings);
        if (nodes.used != siblings.length) revert SiblingsLeft(siblings.length, nodes.used);
        return (nodes.hashes[0], left - gasleft());
    }

    function _climb(Nodes memory nodes, bytes32[] calldata siblings) private pure {
        uint256 parents = 0;
        for (uint256 i = 0; i < nodes.count; (++i, ++parents)) {
            (uint256 index, bytes32 node) = (nodes.indices[i], nodes.hashes[i]);
            nodes.indices[parents] = index >> 1;
            if (index & 1 == 0 && i + 1 < nodes.count && nodes.indices[i + 1] == index + 1) {
                ++i;
                nodes.hashes[parents] = _node(index, node, nodes.hashes[i]);
            } else {
                if (nodes.used == siblings.length) revert SiblingsMissing(nodes.used);
                nodes.hashes[parents] = _node(index, node, siblings[nodes.used++]);
            }
        }
        nodes.count = parents;
    }

    function _node(uint256 index, bytes32 node, bytes32 sibling) private pure returns (bytes32) {
        if (node == 0 && sibling == 0) return 0;
        return index & 1 == 0 ? keccak256(bytes.concat(node, sibling)) : keccak256(bytes.concat(sibling, node));
    }
}
