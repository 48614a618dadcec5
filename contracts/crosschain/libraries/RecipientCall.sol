// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC7786Recipient} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {CompactAddress} from "./CompactAddress.sol";
import {MessageCodec} from "./MessageCodec.sol";

/// @title RecipientCall
/// @notice Calls `receiveMessage` on the recipients of a batch, reusing one memory buffer for the calldata.
/// @dev The calldata equals `abi.encodeCall(receiveMessage, (receiveId, sender, payload))`. Only the ID, the sender's
/// account and the payload differ between the messages of a lane, so the rest is written once.
library RecipientCall {
    using MessageCodec for bytes;

    struct Buffer {
        // Memory offset of the start of the calldata.
        uint256 start;
        // Memory offset of the 20-byte account within the sender's ERC-7930 address.
        uint256 account;
        // Memory offset of the payload's length word.
        uint256 payload;
        // Minimum gas for each call of the batch. `prepare` leaves it at zero.
        uint256 minGas;
    }

    /// @notice Allocates the buffer for messages from the chain `source`.
    /// @dev Payloads are written beyond the free memory pointer without advancing it. Do not allocate memory between a
    /// `fill` and its `invoke`.
    function prepare(uint64 source) internal pure returns (Buffer memory buffer) {
        bytes memory sender = CompactAddress.format(source, address(0));
        bytes32 selector = IERC7786Recipient.receiveMessage.selector;
        assembly ("memory-safe") {
            let padded := and(add(mload(sender), 31), not(31))
            // Layout: selector, message ID, offset of the sender, offset of the payload, sender, payload.
            let start := mload(0x40)
            mstore(start, selector)
            mstore(add(start, 0x24), 0x60)
            mstore(add(start, 0x44), add(0x80, padded))
            // Clear the sender's last word before copying the sender, so that its padding is zero.
            mstore(add(start, add(0x64, padded)), 0)
            mcopy(add(start, 0x64), sender, add(0x20, mload(sender)))
            let payload := add(add(start, 0x84), padded)
            mstore(0x40, add(payload, 0x20))
            mstore(buffer, start)
            mstore(add(buffer, 0x20), sub(add(add(start, 0x84), mload(sender)), 20))
            mstore(add(buffer, 0x40), payload)
        }
    }

    /// @notice Writes one message into the buffer and returns the length of the calldata.
    function fill(
        Buffer memory buffer,
        bytes32 receiveId,
        bytes calldata message
    ) internal pure returns (uint256 length) {
        address sender = message.senderOf();
        bytes calldata payload = message.payloadOf();
        assembly {
            let start := mload(buffer)
            mstore(add(start, 4), receiveId)
            let account := mload(add(buffer, 0x20))
            // Preserve the 12 bytes after the account, which belong to the sender's padding or the payload length.
            mstore(account, or(shl(96, sender), and(mload(account), 0xffffffffffffffffffffffff)))
            let at := mload(add(buffer, 0x40))
            mstore(at, payload.length)
            calldatacopy(add(at, 0x20), payload.offset, payload.length)
            mstore(add(add(at, 0x20), payload.length), 0)
            length := sub(add(add(at, 0x20), and(add(payload.length, 31), not(31))), start)
        }
    }

    /// @notice Calls `recipient` with the first `length` bytes of the buffer and a gas limit of `gasLimit`. Returns
    /// true only if the call succeeded and returned the ERC-7786 `receiveMessage` selector. At most one word of return
    /// data is copied.
    ///
    /// The recipient gets exactly `gasLimit` gas only if enough gas is left under the 63/64 rule of EIP-150. This
    /// function does not check that.
    function invoke(
        Buffer memory buffer,
        address recipient,
        uint256 gasLimit,
        uint256 length
    ) internal returns (bool done) {
        bytes32 expected = IERC7786Recipient.receiveMessage.selector;
        assembly ("memory-safe") {
            mstore(0, 0)
            done := call(gasLimit, recipient, 0, mload(buffer), length, 0, 0x20)
            done := and(done, and(gt(returndatasize(), 0x1f), eq(mload(0), expected)))
        }
    }
}
