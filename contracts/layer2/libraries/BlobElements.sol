// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title Blob field elements (EIP-4844)
/// @notice Verifies individual field elements of a blob with the point evaluation precompile. A blob represents a
/// polynomial, and its elements are that polynomial's values at the 4,096th roots of unity, in bit-reversed order.
library BlobElements {
    /// @notice Number of field elements in a blob.
    uint256 internal constant COUNT = 4_096;
    /// @notice Order of the BLS12-381 scalar field, to which a blob's elements belong.
    uint256 internal constant MODULUS = 0x73eda753299d7d483339d80809a1d80553bda402fffe5bfeffffffff00000001;
    /// @dev A primitive root of unity of order `COUNT`.
    uint256 private constant ROOT = 0x564c0a11a0f704f4fc3e8acfe0f8245f0ad1347b378fbf96e206da11a5d36306;
    address private constant POINT_EVALUATION = address(0x0A);
    /// @dev Length in bytes of the data that the point evaluation precompile returns for a valid proof.
    uint256 private constant RESULT_BYTES = 64;

    /// @notice Returns the evaluation point of a blob's element `index`. It is `ROOT` raised to the power of `index`
    /// with its 12 bits reversed.
    function pointOf(uint256 index) internal pure returns (uint256 point) {
        point = 1;
        uint256 power = ROOT;
        for (uint256 bit = COUNT >> 1; bit != 0; bit >>= 1) {
            if (index & bit != 0) point = mulmod(point, power, MODULUS);
            power = mulmod(power, power, MODULUS);
        }
    }

    /// @notice Returns true if the KZG proof shows that `value` is element `index` of the blob with `versionedHash`. If
    /// the proof is invalid, the precompile consumes all gas forwarded to it.
    /// @param commitment The 48-byte KZG commitment of the blob.
    /// @param proofs Concatenated KZG proofs. This element's proof is the 48 bytes that start at `offset`.
    function isElement(
        bytes32 versionedHash,
        uint256 index,
        bytes32 value,
        bytes memory commitment,
        bytes memory proofs,
        uint256 offset
    ) internal view returns (bool ok) {
        uint256 point = pointOf(index);
        uint256 returnSize = RESULT_BYTES;
        address precompile = POINT_EVALUATION;
        assembly ("memory-safe") {
            let input := mload(0x40)
            mstore(input, versionedHash)
            mstore(add(input, 32), point)
            mstore(add(input, 64), value)
            mcopy(add(input, 96), add(commitment, 32), 48)
            mcopy(add(input, 144), add(add(proofs, 32), offset), 48)
            ok := staticcall(gas(), precompile, input, 192, 0, 0)
            // On a chain without the precompile, the call succeeds but returns no data, so check the length too.
            ok := and(ok, eq(returndatasize(), returnSize))
        }
    }
}
