// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IBatchData} from "./IBatchData.sol";

/// @notice Reveals one segment of a batch that was posted in calldata, and proves it against the batch's commitment.
/// @param segmentHashes The hashes of all of the batch's segments, in order.
/// @param bodyHashBefore The keccak256 of the previous segment's body. Ignored for the first segment.
/// @param body The segment's bytes.
/// @param claimed Hash of the state that the batch claims after the segment. Ignored for the last segment.
struct CalldataOpening {
    bytes32[] segmentHashes;
    bytes32 bodyHashBefore;
    bytes body;
    bytes32 claimed;
}

/// @title Batch segments in calldata
/// @notice Computes the commitment to a batch that is posted in calldata, and verifies its segments against that
/// commitment. The commitment is the keccak256 of the concatenated segment hashes. See `IBatchData`.
/// `protocol/layer2/batch.ts` implements the same encoding and commitment in TypeScript.
contract CalldataSegments is IBatchData {
    /// @notice Maximum length of a segment's body in bytes. It ensures that a fraud proof, which contains the whole
    /// body, fits in one transaction.
    uint256 public constant MAX_BODY = 6_000;
    /// @notice Maximum number of segments in a batch. It is limited because a fraud proof contains the hash of every
    /// segment.
    uint256 public constant MAX_SEGMENTS = 256;
    uint256 private constant LENGTH_BYTES = 2;
    uint256 private constant HASH_BYTES = 32;

    /// @notice The data ends before the length, body or state hash that starts at `offset` is complete.
    error SegmentsMalformed(uint256 offset);
    /// @notice A segment's body is longer than `MAX_BODY`.
    error SegmentTooLong(uint256 segment, uint256 length, uint256 max);
    /// @notice The batch has more than `MAX_SEGMENTS` segments.
    error TooManySegments(uint256 max);

    /// @notice Parses a batch's concatenated segments and returns the commitment to them. Each segment is a `uint16`
    /// length followed by a body of that length. Every segment except the last is followed by the 32-byte hash of the
    /// state after it.
    /// @param last Hash of the state after the last segment.
    /// @return count Number of segments, which is at least one.
    /// @return commitment The commitment against which `open` verifies a segment.
    function commit(bytes calldata segments, bytes32 last) external pure returns (uint32 count, bytes32 commitment) {
        bytes32[] memory hashes = new bytes32[](MAX_SEGMENTS);
        for (uint256 offset = 0; ; ++count) {
            if (count == MAX_SEGMENTS) revert TooManySegments(MAX_SEGMENTS);
            uint256 start = offset + LENGTH_BYTES;
            if (start > segments.length) revert SegmentsMalformed(offset);
            uint256 length = uint16(bytes2(segments[offset:start]));
            if (length > MAX_BODY) revert SegmentTooLong(count, length, MAX_BODY);
            offset = start + length;
            if (offset > segments.length) revert SegmentsMalformed(start);
            bytes32 bodyHash = _bodyHash(segments[start:offset]);
            if (offset == segments.length) {
                hashes[count++] = _segmentHash(last, bodyHash);
                return (count, _commitment(hashes, count));
            }
            if (offset + HASH_BYTES > segments.length) revert SegmentsMalformed(offset);
            hashes[count] = _segmentHash(bytes32(segments[offset:offset + HASH_BYTES]), bodyHash);
            offset += HASH_BYTES;
        }
    }

    /// @inheritdoc IBatchData
    function open(
        bytes32 commitment,
        uint32 count,
        uint256 segment,
        bytes32 before,
        bytes32 last,
        bytes calldata opening
    ) external pure returns (bytes memory body, bytes32 claimed) {
        CalldataOpening memory shown = abi.decode(opening, (CalldataOpening));
        bytes32[] memory hashes = shown.segmentHashes;
        // The list's length needs no separate check, because a list of a different length has a different commitment.
        bytes32 given = _commitment(hashes, hashes.length);
        if (given != commitment) revert WrongSegments(given, commitment);
        if (segment != 0) _requireSegment(segment - 1, hashes, before, shown.bodyHashBefore);
        claimed = segment + 1 == count ? last : shown.claimed;
        _requireSegment(segment, hashes, claimed, keccak256(shown.body));
        return (shown.body, claimed);
    }

    function _requireSegment(
        uint256 segment,
        bytes32[] memory hashes,
        bytes32 stateHash,
        bytes32 bodyHash
    ) private pure {
        bytes32 given = _segmentHash(stateHash, bodyHash);
        if (given != hashes[segment]) revert WrongSegment(segment, given, hashes[segment]);
    }

    /// @dev Returns the keccak256 of `body`. It copies the body to free memory without advancing the free memory
    /// pointer, so every call reuses the same space. Otherwise 80 KB of segments would expand memory by 80 KB.
    function _bodyHash(bytes calldata body) private pure returns (bytes32 bodyHash) {
        assembly ("memory-safe") {
            let free := mload(0x40)
            calldatacopy(free, body.offset, body.length)
            bodyHash := keccak256(free, body.length)
        }
    }

    function _segmentHash(bytes32 stateHash, bytes32 bodyHash) private pure returns (bytes32 segmentHash) {
        assembly ("memory-safe") {
            mstore(0, stateHash)
            mstore(32, bodyHash)
            segmentHash := keccak256(0, 64)
        }
    }

    function _commitment(bytes32[] memory hashes, uint256 count) private pure returns (bytes32 commitment) {
        assembly ("memory-safe") {
            commitment := keccak256(add(hashes, 32), mul(count, 32))
        }
    }
}
