// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRollupVerifier, Witness} from "../../../contracts/layer2/IRollupVerifier.sol";
import {RollupVerifier} from "../../../contracts/layer2/RollupVerifier.sol";
import {SessionExecutor} from "../../../contracts/layer2/SessionExecutor.sol";
import {BatchContext} from "../../../contracts/layer2/libraries/LedgerAuthority.sol";
import {LedgerLeaves, Leaves} from "../../../contracts/layer2/libraries/LedgerLeaves.sol";
import {LedgerTransaction} from "../../../contracts/layer2/libraries/LedgerTransaction.sol";
import {LedgerState} from "../../../contracts/layer2/types/Ledger.sol";
import {Proof} from "../support/Proof.sol";
import {StateTree} from "../support/StateTree.sol";

/// @notice Proves how `RollupVerifier` handles the input of a fraud proof, all of which comes from the prover.
contract VerifierProofs is Proof {
    RollupVerifier private _verifier;

    /// @notice A leaf that the empty tree does not have fails with `WrongRoot`, for every 34-byte segment that
    /// consumes no L1 queue entry. The error shows that the leaf was rejected before the segment could use it.
    /// @custom:halmos --array-lengths leaf={1,25,56,73,160}
    function check_ROLLUP_3_witnessIsCheckedBeforeUse(uint8 kind, bytes32 fields, bytes calldata leaf) external view {
        (bool ok, bytes memory error) = _execute(0, leaf, new bytes32[](32), abi.encodePacked(uint8(0), kind, fields));
        assert(!ok && bytes4(error) == IRollupVerifier.WrongRoot.selector);
    }

    /// @notice In a tree with one leaf, no other leaf passes in its place, with any Merkle path.
    /// @custom:halmos --array-lengths leaf=25,shown={24,25,64}
    function check_ROLLUP_3_onlyTheTrueLeafPasses(
        bytes calldata leaf,
        bytes calldata shown,
        bytes32[32] calldata path
    ) external view {
        bytes[] memory leaves = new bytes[](1);
        leaves[0] = leaf;
        bytes32[] memory siblings = new bytes32[](32);
        for (uint256 i = 0; i < 32; ++i) siblings[i] = path[i];
        (bool ok, ) = _execute(StateTree.rootOf(leaves), shown, siblings, "");
        assert(!ok || keccak256(shown) == keccak256(leaf));
    }

    /// @notice A witness passes exactly if it has one leaf for each index, and its indices are ascending 32-bit
    /// numbers.
    /// @custom:halmos --array-lengths indices={0,1,2,3,4}
    function check_ROLLUP_3_witnessNamesEachLeafOnce(uint256[] calldata indices) external view {
        for (uint256 count = 0; count <= 4; ++count) {
            Leaves memory leaves = Leaves(indices, new bytes[](count), 0, 0);
            bool isValid = count == indices.length;
            for (uint256 i = 0; isValid && i < count; ++i) {
                isValid = indices[i] < 1 << 32 && (i == 0 || indices[i - 1] < indices[i]);
            }
            assert(_succeeds(address(this), abi.encodeCall(this.requireAscending, (leaves))) == isValid);
        }
    }

    /// @notice A write to a field changes neither the rest of its leaf nor the memory that follows the leaf.
    /// @custom:halmos --array-lengths leaf={1,24,25,32,33}
    function check_ROLLUP_3_writeStaysInItsField(bytes calldata leaf, uint256 value) external pure {
        bytes memory written = leaf;
        bytes memory neighbor = leaf;
        LedgerLeaves.set(written, LedgerLeaves.AMOUNT, value);
        assert(leaf.length >= 25 && keccak256(neighbor) == keccak256(leaf));
        assert(keccak256(written) == keccak256(abi.encodePacked(leaf[:9], uint128(value), leaf[25:])));
    }

    /// @notice The decoder never reverts, and never accepts a transaction that extends beyond the segment. This leaves
    /// out the types with an amount in floating-point form or a field of variable length, and the prefixes that a
    /// poster may add. Decoding starts at offset 1, after the segment's count of L1 queue entries.
    /// @custom:halmos --array-lengths body={2,6,70,74,141}
    function check_ROLLUP_2_decoderStaysInTheSegment(bytes calldata body) external view {
        uint256 kind = uint8(body[1]) % LedgerTransaction.TYPES;
        uint256 skipped = (1 << LedgerTransaction.TRANSFER) | (1 << LedgerTransaction.TRANSFER_TO_NEW);
        skipped |= (1 << LedgerTransaction.SESSION_OPEN) | (1 << LedgerTransaction.SESSION_MOVE);
        skipped |= (1 << LedgerTransaction.ITEM_OFFER) | (1 << LedgerTransaction.ITEM_BUY);
        require((skipped >> kind) & 1 == 0 && body[1] != 0x80 && body[1] != 0xa0);
        (bool ok, uint256 end) = abi.decode(_mustReturn(abi.encodeCall(this.decode, (body))), (bool, uint256));
        assert(!ok || (end > 1 && end <= body.length));
    }

    function requireAscending(Leaves memory leaves) external pure {
        LedgerLeaves.requireAscending(leaves);
    }

    function decode(bytes memory body) external pure returns (bool ok, uint256 end) {
        (ok, , end) = LedgerTransaction.readPosted(body, 1);
    }

    function _deploy() internal override {
        // No proof gets as far as executing a game session.
        _verifier = new RollupVerifier(SessionExecutor(address(0)));
    }

    /// @dev Calls the verifier with a witness that has only the leaf at index 0.
    function _execute(
        bytes32 root,
        bytes memory leaf,
        bytes32[] memory siblings,
        bytes memory body
    ) private view returns (bool ok, bytes memory result) {
        Witness memory witness = Witness(new uint256[](1), new bytes[](1), siblings, new bytes[](0));
        witness.leaves[0] = leaf;
        BatchContext memory context;
        LedgerState memory state = LedgerState(root, 1, 0, 0);
        return address(_verifier).staticcall(abi.encodeCall(_verifier.execute, (state, context, body, witness)));
    }
}
