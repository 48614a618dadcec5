// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Location of a batch's segments, and proof of one of them
/// @notice One implementation per `DataMode`, without state or roles. A segment's hash is keccak256(hash of the state
/// after it ‖ keccak256(its body)). The state after the last segment is the batch's own.
interface IBatchData {
    /// @dev The opening does not match the commitment.
    error WrongSegments(bytes32 given, bytes32 expected);
    error WrongSegment(uint256 segment, bytes32 given, bytes32 expected);
    /// @dev The proof of a blob's field element is invalid.
    error WrongElement(uint256 segment, uint256 element);
    error WrongElementCount(uint256 given, uint256 expected);

    /// @notice Body of a segment, and hash of the state that the batch claims after it. Reverts if `opening` does not
    /// fit.
    /// @param segment Index, below `count`.
    /// @param before Hash of the claimed state before the segment; ignored for the first segment.
    /// @param last Hash of the claimed state after the last segment.
    /// @param opening Encoded as the implementation defines.
    function open(
        bytes32 commitment,
        uint32 count,
        uint256 segment,
        bytes32 before,
        bytes32 last,
        bytes calldata opening
    ) external view returns (bytes memory body, bytes32 claimed);
}
