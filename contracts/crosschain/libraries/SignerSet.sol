// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Errors} from "@openzeppelin/contracts/utils/Errors.sol";

/// @title SignerSet
/// @notice Stores a signer set as the code of a new contract. Reading the whole set then takes one cold account access
/// (2,600 gas), whereas 21 storage slots would cost 44,100 gas.
library SignerSet {
    /// @dev Length of the STOP opcode that precedes the signers in the stored code. It prevents a call to the contract
    /// from executing the addresses as code.
    uint256 private constant PREFIX_BYTES = 1;
    uint256 private constant SIGNER_BYTES = 20;

    /// @notice Stores the signers in the given order, and returns the address of the contract that holds them.
    /// @dev The 16-bit length allows 3,276 signers, but the code size limit of EIP-170 allows only 1,228.
    function store(address[] memory signers) internal returns (address pointer) {
        uint256 length = PREFIX_BYTES + signers.length * SIGNER_BYTES;
        // The init code (PUSH2 length, DUP1, PUSH1 10, RETURNDATASIZE, CODECOPY, RETURNDATASIZE, RETURN) returns the
        // bytes after it, starting with STOP. The buffer has 12 spare bytes, because each signer is written as a full
        // word.
        bytes memory init = bytes.concat(
            hex"61",
            bytes2(uint16(length)),
            hex"80600a3d393df300",
            new bytes(length + 11)
        );
        uint256 offset = 0x20 + 10 + PREFIX_BYTES;
        for (uint256 i = 0; i < signers.length; ++i) {
            address signer = signers[i];
            assembly ("memory-safe") {
                mstore(add(init, offset), shl(96, signer))
            }
            offset += SIGNER_BYTES;
        }
        assembly ("memory-safe") {
            pointer := create(0, add(init, 0x20), add(10, length))
        }
        if (pointer == address(0)) revert Errors.FailedDeployment();
    }

    /// @notice Returns the stored signers, packed at 20 bytes each. The result is empty if `pointer` has no code.
    function load(address pointer) internal view returns (bytes memory set) {
        uint256 length = pointer.code.length;
        if (length == 0) return set;
        length -= PREFIX_BYTES;
        assembly ("memory-safe") {
            set := mload(0x40)
            mstore(set, length)
            extcodecopy(pointer, add(set, 0x20), PREFIX_BYTES, length)
            // Keep the free memory pointer word-aligned, and add a spare word because `at` reads past the last signer.
            mstore(0x40, and(add(add(set, length), 0x5f), not(0x1f)))
        }
    }

    function count(bytes memory set) internal pure returns (uint256) {
        return set.length / SIGNER_BYTES;
    }

    /// @notice Returns the signer at `index`. There is no bounds check, so `index` must be below `count(set)`.
    function at(bytes memory set, uint256 index) internal pure returns (address signer) {
        assembly ("memory-safe") {
            signer := shr(96, mload(add(add(set, 0x20), mul(index, SIGNER_BYTES))))
        }
    }
}
