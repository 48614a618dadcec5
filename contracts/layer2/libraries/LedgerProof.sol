// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRollupVault, LeafProof} from "../IRollupVault.sol";
import {LedgerTree} from "./LedgerTree.sol";

/// @title Proofs of leaves by their path to a root
/// @notice A path has exactly as many siblings as the tree has levels, so an inner node cannot pass for a leaf. An
/// empty leaf has the hash zero in the tree but not here, so it cannot be proven.
library LedgerProof {
    /// @notice Bytes and kind of the leaf. Reverts with `WrongLeaf` if its path leads to another root.
    function open(LeafProof calldata proof, bytes32 root) internal pure returns (bytes memory leaf, uint256 kind) {
        leaf = proof.leaf;
        bytes32 given = LedgerTree.root(proof.index, keccak256(leaf), proof.siblings);
        if (given != root) revert IRollupVault.WrongLeaf(proof.index, given, root);
        kind = uint8(leaf[0]);
    }

    /// @notice Bytes of the leaf with the index `named`, which must have the expected kind.
    function openNamed(
        LeafProof calldata proof,
        bytes32 root,
        uint256 named,
        uint256 expectedKind
    ) internal pure returns (bytes memory leaf) {
        if (proof.index != named) revert IRollupVault.LeafReferenceMismatch(proof.index, named);
        uint256 kind;
        (leaf, kind) = open(proof, root);
        if (kind != expectedKind) revert IRollupVault.WrongLeafKind(proof.index, kind);
    }
}
