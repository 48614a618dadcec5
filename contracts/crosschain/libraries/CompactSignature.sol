// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title CompactSignature
/// @notice Verifies 64-byte EIP-2098 signatures (`r ‖ yParityAndS`). A signature of any other length, or with a high
/// `s` value, is invalid.
library CompactSignature {
    uint256 internal constant BYTES = 64;
    /// @dev Largest `s` of a canonical signature: half the order of secp256k1.
    uint256 private constant MAX_S = 0x7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0;

    uint256 private constant S_MASK = (1 << 255) - 1;

    /// @notice Returns the signer of `digest`, or the zero address if the signature is invalid, has the wrong length or
    /// has a high `s` value.
    function recover(bytes32 digest, bytes calldata signature) internal pure returns (address) {
        if (signature.length != BYTES) return address(0);
        (bytes32 r, uint256 vs) = abi.decode(signature, (bytes32, uint256));
        return recover(digest, r, vs);
    }

    /// @notice Returns the signer of `digest` from a signature's two words, or the zero address if the signature is
    /// invalid or has a high `s` value.
    function recover(bytes32 digest, bytes32 r, uint256 vs) internal pure returns (address) {
        uint256 s = vs & S_MASK;
        if (s > MAX_S) return address(0);
        return ecrecover(digest, uint8(27 + (vs >> 255)), r, bytes32(s));
    }

    /// @notice Verifies one signature for each member of `set` whose bit is set in `bits`, in order. It stops at the
    /// first invalid signature, or when the signatures run out.
    /// @dev The caller must ensure that `bits` has no bit beyond the set, and that the length of `signatures` is a
    /// multiple of 64. This is equivalent to calling `recover` in a loop, as the reference in `contracts/mocks` does.
    /// Excluding the precompile, it costs 200 gas per signature, a third of the cost of that loop.
    /// @param set The members' addresses, packed at 20 bytes each.
    /// @return given Number of set bits that were visited, at most one more than the number of signatures.
    /// @return bad One plus the index of the first member whose signature is invalid, or 0 if all are valid.
    /// @return recovered If `bad` is not 0, the address recovered from the invalid signature.
    function check(
        bytes memory set,
        uint256 bits,
        bytes32 digest,
        bytes calldata signatures
    ) internal view returns (uint256 given, uint256 bad, address recovered) {
        assembly ("memory-safe") {
            let input := mload(0x40)
            mstore(input, digest)
            let at := signatures.offset
            let end := add(at, signatures.length)
            let member := add(set, 0x20)
            for {} bits {} {
                if and(bits, 1) {
                    given := add(given, 1)
                    if eq(at, end) {
                        break
                    }
                    let vs := calldataload(add(at, 0x20))
                    let s := and(vs, S_MASK)
                    mstore(add(input, 0x20), add(27, shr(255, vs)))
                    mstore(add(input, 0x40), calldataload(at))
                    mstore(add(input, 0x60), s)
                    // Clear the output word first, because `ecrecover` returns no data for an invalid signature.
                    mstore(0, 0)
                    pop(staticcall(gas(), 1, input, 0x80, 0, 0x20))
                    recovered := mul(mload(0), iszero(gt(s, MAX_S)))
                    if xor(recovered, shr(96, mload(member))) {
                        bad := add(1, div(sub(member, add(set, 0x20)), 20))
                        break
                    }
                    at := add(at, 0x40)
                }
                bits := shr(1, bits)
                member := add(member, 20)
            }
        }
    }
}
