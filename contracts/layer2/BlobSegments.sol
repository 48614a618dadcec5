// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IBatchData} from "./IBatchData.sol";
import {BlobElements} from "./libraries/BlobElements.sol";

/// @notice The leading field elements of a blob slot, with their KZG proofs. A slot is the range of 64 field elements
/// that holds one segment.
/// @param commitment The 48-byte KZG commitment of the blob that contains the slot.
/// @param values The field elements, in order from the start of the slot.
/// @param proofs The concatenated KZG proofs, 48 bytes for each element.
struct SlotOpening {
    bytes commitment;
    bytes32[] values;
    bytes proofs;
}

/// @notice Reveals one segment of a batch that was posted in blobs, and proves it against the batch's commitment.
/// @param versionedHashes The versioned hashes of all of the batch's blobs.
/// @param before At least the first two elements of the previous segment's slot, which contain the hash of the state
/// before this segment. Ignored for the first segment.
/// @param shown The elements of this segment's slot, at least up to the end of its body.
struct BlobOpening {
    bytes32[] versionedHashes;
    SlotOpening before;
    SlotOpening shown;
}

/// @title Batch segments in blobs (EIP-4844)
/// @notice Verifies the segments of batches that were posted in blobs. See `IBatchData`.
///
/// Each blob is divided into 64 slots, and segment `i` is in slot `i % 64` of blob `i / 64`. A slot consists of 64
/// field elements. Each element carries 31 bytes of data, and its most significant byte is ignored. The slot's data is
/// the body's length as a `uint16`, the hash of the state after the segment, and then the body. If the length exceeds
/// `MAX_BODY`, the body is treated as empty, so every possible blob has exactly one interpretation.
///
/// The batch's commitment is the keccak256 of its blobs' concatenated versioned hashes.
/// `protocol/layer2/batches/blobs.ts` implements the same format in TypeScript.
contract BlobSegments is IBatchData {
    /// @notice Number of field elements in a slot, which is the part of a blob that holds one segment.
    uint256 public constant SLOT_ELEMENTS = 64;
    /// @notice Number of slots in a blob.
    uint256 public constant SLOTS = 64;
    uint256 private constant ELEMENT_BYTES = 31;
    uint256 private constant PROOF_BYTES = 48;
    /// @dev Size in bytes of a slot's header, which is a 2-byte body length followed by a 32-byte state hash.
    uint256 private constant HEAD_BYTES = 34;
    uint256 private constant HEAD_ELEMENTS = 2;
    /// @notice Maximum length of a segment's body in bytes. If a slot declares a greater length, its body is treated as
    /// empty.
    uint256 public constant MAX_BODY = SLOT_ELEMENTS * ELEMENT_BYTES - HEAD_BYTES;

    /// @inheritdoc IBatchData
    function open(
        bytes32 commitment,
        uint32 count,
        uint256 segment,
        bytes32 before,
        bytes32 last,
        bytes calldata opening
    ) external view returns (bytes memory body, bytes32 claimed) {
        BlobOpening memory given = abi.decode(opening, (BlobOpening));
        bytes32[] memory hashes = given.versionedHashes;
        bytes32 data = keccak256(abi.encodePacked(hashes));
        if (data != commitment) revert WrongSegments(data, commitment);
        if (segment != 0) {
            bytes memory slotBefore = _read(hashes, segment - 1, given.before);
            bytes32 stateHash = _stateHash(slotBefore);
            if (stateHash != before) revert WrongSegment(segment - 1, before, stateHash);
        }
        bytes memory slot = _read(hashes, segment, given.shown);
        uint256 length = _length(slot);
        uint256 needed = (HEAD_BYTES + length + ELEMENT_BYTES - 1) / ELEMENT_BYTES;
        if (given.shown.values.length < needed) revert WrongElementCount(given.shown.values.length, needed);
        body = new bytes(length);
        assembly ("memory-safe") {
            mcopy(add(body, 32), add(slot, 66), length)
        }
        claimed = segment + 1 == count ? last : _stateHash(slot);
    }

    /// @dev Verifies the KZG proof of each field element in `opening` against the slot of `segment`, and returns the
    /// elements' data, 31 bytes each, followed by one zero byte. Reverts if a proof is invalid, or if the elements do
    /// not cover the slot's header.
    function _read(
        bytes32[] memory versionedHashes,
        uint256 segment,
        SlotOpening memory opening
    ) private view returns (bytes memory data) {
        uint256 count = opening.values.length;
        if (count < HEAD_ELEMENTS) revert WrongElementCount(count, HEAD_ELEMENTS);
        if (count > SLOT_ELEMENTS) revert WrongElementCount(count, SLOT_ELEMENTS);
        if (opening.proofs.length != count * PROOF_BYTES) {
            revert WrongElementCount(opening.proofs.length / PROOF_BYTES, count);
        }
        if (opening.commitment.length != PROOF_BYTES) revert WrongElementCount(0, 1);
        bytes32 versionedHash = versionedHashes[segment / SLOTS];
        uint256 first = (segment % SLOTS) * SLOT_ELEMENTS;
        data = new bytes(count * ELEMENT_BYTES + 1);
        for (uint256 i = 0; i < count; ++i) {
            bytes32 value = opening.values[i];
            bool ok = BlobElements.isElement(
                versionedHash,
                first + i,
                value,
                opening.commitment,
                opening.proofs,
                i * PROOF_BYTES
            );
            if (!ok) revert WrongElement(segment, i);
            assembly ("memory-safe") {
                mstore(add(add(data, 32), mul(i, ELEMENT_BYTES)), shl(8, value))
            }
        }
    }

    function _length(bytes memory slot) private pure returns (uint256 length) {
        assembly ("memory-safe") {
            length := shr(240, mload(add(slot, 32)))
        }
        if (length > MAX_BODY) length = 0;
    }

    function _stateHash(bytes memory slot) private pure returns (bytes32 stateHash) {
        assembly ("memory-safe") {
            stateHash := mload(add(slot, 34))
        }
    }
}
