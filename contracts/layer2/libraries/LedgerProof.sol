// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRollupVault, LeafProof} from "../IRollupVault.sol";
import {LedgerTree} from "./LedgerTree.sol";

/// @title Merkle proofs of single leaves of the layer 2 state
/// @notice A proof must have exactly one sibling per tree level, so an inner node cannot be passed off as a leaf. An
/// empty leaf cannot be proven, because the tree stores zero for it while this library uses the keccak256 of its bytes.
library LedgerProof {
    /// @notice Verifies a Merkle proof against `root`, and returns the leaf's bytes and kind. Reverts with `WrongLeaf`
    /// if the proof leads to a different root.
    function open(LeafProof calldata proof, bytes32 root) internal pure returns (bytes memory leaf, uint256 kind) {
        leaf = proof.leaf;
        bytes32 given = LedgerTree.root(proof.index, keccak256(leaf), proof.siblings);
        if (given != root) revert IRollupVault.WrongLeaf(proof.index, given, root);
        kind = uint8(leaf[0]);
    }

    /// @notice Verifies a Merkle proof like `open`, and returns the leaf's bytes. Also reverts with
    /// `LeafReferenceMismatch` unless the leaf's index is `named`, and with `WrongLeafKind` unless its kind is
    /// `expectedKind`.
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
