// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title DeliveryCodec
/// @notice Reads the argument of `IInbox.deliver`: a signed lane header, followed by messages and acknowledgments.
/// `protocol/crosschain/delivery.ts` is the TypeScript equivalent. Fields are big-endian and packed, because ABI
/// padding would cost calldata gas:
///
/// | offset | bytes | field |
/// | --- | --- | --- |
/// | 0 | 8 | source chain id |
/// | 8 | 8 | source block |
/// | 16 | 8 | epoch |
/// | 24 | 8 | toSeq |
/// | 32 | 32 | acc |
/// | 64 | 8 | ackSeq |
/// | 72 | 32 | resAcc |
/// | 104 | 20 | payout: account on the source chain that earns the fees |
/// | 124 | 3 | signers: bitmap over the epoch's ascending set, exactly a quorum of bits |
/// | 127 | 2 | number of messages to execute, at most 256 |
/// | 129 | 2 | number of acknowledgments |
/// | 131 | 32 | accBefore: hash chain head before the first message, ignored if there are no messages |
/// | 163 | 64 each | EIP-2098 signatures, in the order of the bits |
/// | then | 3 + length each | messages: length and packed message, starting at or before the next undelivered one |
/// | then | 32 each | if there are messages: the hashes of all later messages up to toSeq |
/// | then | 68 each | acknowledgments (first, last, failures, payout), starting at or before the next unrecorded one |
/// | then | 32 each | the hashes of all later acknowledgments up to ackSeq |
library DeliveryCodec {
    uint256 internal constant HEAD_BYTES = 163;
    uint256 internal constant LENGTH_BYTES = 3;
    uint256 internal constant RESULT_BYTES = 68;

    /// @notice The delivery is shorter or longer than its counts and length prefixes imply.
    error DeliveryMalformed(uint256 length, uint256 expected);

    function source(bytes calldata delivery) internal pure returns (uint64) {
        return uint64At(delivery, 0);
    }

    function epoch(bytes calldata delivery) internal pure returns (uint64) {
        return uint64At(delivery, 16);
    }

    function toSeq(bytes calldata delivery) internal pure returns (uint64) {
        return uint64At(delivery, 24);
    }

    function acc(bytes calldata delivery) internal pure returns (bytes32) {
        return wordAt(delivery, 32);
    }

    function ackSeq(bytes calldata delivery) internal pure returns (uint64) {
        return uint64At(delivery, 64);
    }

    function resAcc(bytes calldata delivery) internal pure returns (bytes32) {
        return wordAt(delivery, 72);
    }

    function payout(bytes calldata delivery) internal pure returns (address) {
        return address(bytes20(wordAt(delivery, 104)));
    }

    function signers(bytes calldata delivery) internal pure returns (uint256) {
        return uint256(wordAt(delivery, 124)) >> 232;
    }

    function messageCount(bytes calldata delivery) internal pure returns (uint256) {
        return uint256(wordAt(delivery, 127)) >> 240;
    }

    function resultCount(bytes calldata delivery) internal pure returns (uint256) {
        return uint256(wordAt(delivery, 129)) >> 240;
    }

    function accBefore(bytes calldata delivery) internal pure returns (bytes32) {
        return wordAt(delivery, 131);
    }

    /// @notice Returns the length-prefixed message at offset `cursor`, and the offset that follows it.
    function messageAt(
        bytes calldata delivery,
        uint256 cursor
    ) internal pure returns (bytes calldata message, uint256 next) {
        uint256 length = uint256(wordAt(delivery, cursor)) >> 232;
        unchecked {
            next = cursor + LENGTH_BYTES + length;
        }
        if (next > delivery.length) revert DeliveryMalformed(delivery.length, next);
        assembly ("memory-safe") {
            message.offset := add(add(delivery.offset, cursor), LENGTH_BYTES)
            message.length := length
        }
    }

    /// @notice Returns `length` bytes starting at `cursor`. Reverts with `DeliveryMalformed` if they are out of bounds.
    function section(
        bytes calldata delivery,
        uint256 cursor,
        uint256 length
    ) internal pure returns (bytes calldata part) {
        // The sum cannot overflow: callers pass at most 32 times a 64-bit count, or values bounded by the calldata
        // size.
        unchecked {
            if (cursor + length > delivery.length) revert DeliveryMalformed(delivery.length, cursor + length);
        }
        assembly ("memory-safe") {
            part.offset := add(delivery.offset, cursor)
            part.length := length
        }
    }

    /// @notice Returns the 32 bytes at `offset` without a bounds check, so callers must check the length. Beyond the
    /// end of `data`, it reads the calldata that follows, and then zeros.
    function wordAt(bytes calldata data, uint256 offset) internal pure returns (bytes32 word) {
        assembly ("memory-safe") {
            word := calldataload(add(data.offset, offset))
        }
    }

    function uint64At(bytes calldata data, uint256 offset) internal pure returns (uint64 value) {
        assembly ("memory-safe") {
            value := shr(192, calldataload(add(data.offset, offset)))
        }
    }
}
