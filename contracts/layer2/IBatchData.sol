// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Batch data
/// @notice Verifies that a segment, the part of a batch that one fraud proof re-executes, was posted with that batch.
/// The rollup stores only a commitment to the batch's data. A prover supplies an opening, which reveals one segment and
/// proves it against the commitment.
/// @dev There is one implementation per `DataMode`, and none has storage or roles. In calldata, a segment's hash is
/// `keccak256(hash of the state after it ‖ keccak256(body))`. The state after the last segment is the batch's own
/// state.
interface IBatchData {
    /// @notice The list of hashes in the opening does not match the batch's commitment.
    error WrongSegments(bytes32 given, bytes32 expected);
    /// @notice The supplied body or state hash of this segment differs from the one that was posted.
    error WrongSegment(uint256 segment, bytes32 given, bytes32 expected);
    /// @notice The KZG proof of one of the segment's blob field elements is invalid.
    error WrongElement(uint256 segment, uint256 element);
    /// @notice A blob opening has the wrong number of field elements or proofs, or a KZG commitment of the wrong
    /// length.
    error WrongElementCount(uint256 given, uint256 expected);

    /// @notice Verifies an opening and returns the segment that it reveals. Reverts if the opening does not match.
    /// @param commitment The batch's `data` field.
    /// @param count Number of segments in the batch.
    /// @param segment Index of the segment, less than `count`.
    /// @param before Hash of the claimed state before the segment. Ignored for the first segment.
    /// @param last Hash of the claimed state after the batch's last segment.
    /// @param opening An ABI-encoded `CalldataOpening` or `BlobOpening`, depending on the implementation.
    /// @return body The segment's bytes.
    /// @return claimed Hash of the state that the batch claims after the segment.
    function open(
        bytes32 commitment,
        uint32 count,
        uint256 segment,
        bytes32 before,
        bytes32 last,
        bytes calldata opening
    ) external view returns (bytes memory body, bytes32 claimed);
}
