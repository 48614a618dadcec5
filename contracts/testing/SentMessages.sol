// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Errors} from "@openzeppelin/contracts/utils/Errors.sol";
import {TransientSlot} from "@openzeppelin/contracts/utils/TransientSlot.sol";
import {MessageId} from "../crosschain/types/MessageId.sol";

/// @title SentMessages
/// @notice Keeps the messages of a `LocalGateway` until a test delivers them.
/// @dev The real gateway stores only a hash, so storing a message must not change which messages can be sent:
/// - A message is stored as contract code, because the longest one would not fit in a transaction as storage slots.
/// - A message that a recipient sends during a delivery waits in transient storage until the recipient returns, so
///   that storing it does not use up the recipient's gas limit.
library SentMessages {
    using TransientSlot for bytes32;
    using TransientSlot for TransientSlot.Uint256Slot;

    struct Entry {
        bytes32 id;
        address[] chunks;
        // The packed acknowledgment, which is empty until the message is delivered.
        bytes result;
    }

    struct Store {
        bytes32 lastId;
        mapping(uint64 targetChainId => mapping(uint64 seq => Entry)) entries;
    }

    /// @dev The code size limit of EIP-170, less the STOP opcode that precedes the data.
    uint256 private constant CHUNK_BYTES = 24_575;
    /// @dev The transient slot that holds the position of the queue's first free slot, or zero outside a delivery. The
    /// queue follows it, and has each message's ID, length and words.
    uint256 private constant QUEUE = uint256(keccak256("gamenet.testing.SentMessages"));

    /// @notice Stores a message, or queues it if `defer` was called.
    function add(Store storage store, bytes32 id, bytes memory message) internal {
        uint256 end = _slot(QUEUE).tload();
        if (end == 0) return _write(store, id, message);
        _slot(end++).tstore(uint256(id));
        _slot(end++).tstore(message.length);
        for (uint256 offset = 0; offset < message.length; offset += 32) {
            uint256 word;
            assembly ("memory-safe") {
                word := mload(add(add(message, 0x20), offset))
            }
            _slot(end++).tstore(word);
        }
        _slot(QUEUE).tstore(end);
    }

    /// @notice Makes `add` queue messages until `flush` is called.
    function defer() internal {
        _slot(QUEUE).tstore(QUEUE + 1);
    }

    /// @notice Stores the queued messages.
    function flush(Store storage store) internal {
        uint256 end = _slot(QUEUE).tload();
        _slot(QUEUE).tstore(0);
        uint256 cursor = QUEUE + 1;
        while (cursor < end) {
            bytes32 id = bytes32(_slot(cursor++).tload());
            bytes memory message = new bytes(_slot(cursor++).tload());
            for (uint256 offset = 0; offset < message.length; offset += 32) {
                uint256 word = _slot(cursor++).tload();
                assembly ("memory-safe") {
                    mstore(add(add(message, 0x20), offset), word)
                }
            }
            _write(store, id, message);
        }
    }

    /// @notice Returns the packed message of an entry.
    function read(Entry storage entry) internal view returns (bytes memory message) {
        for (uint256 i = 0; i < entry.chunks.length; ++i) {
            bytes memory code = entry.chunks[i].code;
            message = bytes.concat(message, _slice(code, 1, code.length - 1));
        }
    }

    /// @notice Returns the entry at the lane and sequence number in `id`. Its own ID differs if `id` is unknown.
    function find(Store storage store, bytes32 id) internal view returns (Entry storage) {
        return store.entries[MessageId.wrap(id).targetChainId()][MessageId.wrap(id).seq()];
    }

    function _write(Store storage store, bytes32 id, bytes memory message) private {
        store.lastId = id;
        Entry storage entry = find(store, id);
        entry.id = id;
        for (uint256 offset = 0; offset < message.length; offset += CHUNK_BYTES) {
            uint256 left = message.length - offset;
            entry.chunks.push(_deploy(_slice(message, offset, left < CHUNK_BYTES ? left : CHUNK_BYTES)));
        }
    }

    /// @dev Deploys a contract whose code is STOP followed by `data`, with the same init code as `SignerSet.store`.
    function _deploy(bytes memory data) private returns (address chunk) {
        bytes memory init = bytes.concat(hex"61", bytes2(uint16(data.length + 1)), hex"80600a3d393df300", data);
        assembly ("memory-safe") {
            chunk := create(0, add(init, 0x20), mload(init))
        }
        if (chunk == address(0)) revert Errors.FailedDeployment();
    }

    function _slice(bytes memory data, uint256 offset, uint256 length) private pure returns (bytes memory part) {
        part = new bytes(length);
        assembly ("memory-safe") {
            mcopy(add(part, 0x20), add(add(data, 0x20), offset), length)
        }
    }

    function _slot(uint256 position) private pure returns (TransientSlot.Uint256Slot) {
        return bytes32(position).asUint256();
    }
}
