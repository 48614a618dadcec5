// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {DeliveryCodec} from "./DeliveryCodec.sol";

/// @title CompactAddress
/// @notice Encodes and parses ERC-7930 addresses of EVM accounts. It produces the same bytes as OpenZeppelin's
/// `InteroperableAddress.formatEvmV1` for a tenth of the gas.
library CompactAddress {
    using DeliveryCodec for bytes;

    function format(uint64 chainId, address account) internal pure returns (bytes memory encoded) {
        // This cannot overflow, because the chain reference (the encoded chain ID) has at most eight bytes.
        unchecked {
            uint256 length = referenceLength(chainId);
            // The fields before the account: version 1, chain type 0, chain ID length, chain ID, address length.
            uint256 head = (((((0x00010000 << 8) | length) << (8 * length)) | chainId) << 8) | 20;
            assembly ("memory-safe") {
                let size := add(26, length)
                encoded := mload(0x40)
                // Write from right to left, so that each word overwrites the unused leading bytes of the previous one.
                mstore(add(encoded, size), account)
                mstore(add(encoded, add(6, length)), head)
                mstore(encoded, size)
                mstore(0x40, add(encoded, 0x60))
            }
        }
    }

    /// @notice Returns the chain ID and account in an ERC-7930 address. Returns zeros if the address is malformed or
    /// has trailing bytes.
    /// @dev OpenZeppelin's parser accepts trailing bytes. They are rejected here because they would be emitted in an
    /// event that every relayer has to read.
    function parse(bytes calldata encoded) internal pure returns (uint256 chainId, address account) {
        unchecked {
            // If the input is shorter than 26 bytes, the subtraction wraps around and the next check rejects it.
            uint256 length = encoded.length - 26;
            if (length > 32) return (0, address(0));
            // Expect version 1, chain type 0 and the chain ID's length, then the chain ID and a length-prefixed 20-byte
            // account.
            if (uint256(encoded.wordAt(0)) >> 216 != (0x00010000 << 8) | length) return (0, address(0));
            uint256 rest = uint256(encoded.wordAt(5 + length));
            if (rest >> 248 != 20) return (0, address(0));
            return (uint256(encoded.wordAt(5)) >> (256 - 8 * length), address(uint160(rest >> 88)));
        }
    }

    /// @notice Returns the length in bytes of a chain ID's shortest big-endian encoding, which is 1 for zero.
    function referenceLength(uint64 chainId) internal pure returns (uint256 length) {
        unchecked {
            length = 1;
            while ((chainId >>= 8) != 0) ++length;
        }
    }
}
