// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {MessageHashUtils} from "@openzeppelin/contracts/utils/cryptography/MessageHashUtils.sol";
import {IInbox} from "./IInbox.sol";
import {Outbox} from "./Outbox.sol";
import {Quorum} from "./Quorum.sol";
import {DeliveryCodec} from "./libraries/DeliveryCodec.sol";
import {HashChain} from "./libraries/HashChain.sol";
import {MessageCodec} from "./libraries/MessageCodec.sol";
import {QCPHash} from "./libraries/QCPHash.sol";
import {RecipientCall} from "./libraries/RecipientCall.sol";
import {Lane, LaneStorage} from "./types/Lane.sol";
import {messageId} from "./types/MessageId.sol";
import {Header} from "./types/QCP.sol";

/// @title Inbox
/// @notice Verifies incoming messages against a lane header signed by the validators, and executes them in the order in
/// which they were sent. See `IInbox`.
abstract contract Inbox is Outbox, IInbox, Quorum {
    using DeliveryCodec for bytes;
    using MessageCodec for bytes;
    using QCPHash for Header;
    using RecipientCall for RecipientCall.Buffer;

    /// @notice Maximum number of messages in one delivery. The acknowledgment of a delivery has a 256-bit failure
    /// bitmap, with one bit per message.
    uint256 public constant MAX_BATCH = 256;
    /// @dev Gas reserved in addition to a message's gas limit, for the cold account access and the work after the
    /// call.
    uint256 private constant CALL_OVERHEAD_GAS = 10_000;

    uint256 private immutable DEPLOYED_CHAIN_ID = block.chainid;
    bytes32 private immutable DEPLOYED_DOMAIN = QCPHash.domainSeparator(block.chainid, address(this));

    /// @inheritdoc IInbox
    function deliver(bytes calldata delivery) external nonReentrant {
        // Check
        if (delivery.length < DeliveryCodec.HEAD_BYTES) {
            revert DeliveryCodec.DeliveryMalformed(delivery.length, DeliveryCodec.HEAD_BYTES);
        }
        uint256 count = delivery.messageCount();
        if (count > MAX_BATCH) revert BatchTooLarge(count, MAX_BATCH);
        Lane storage lane = _openLane(delivery.source());
        uint64 inSeq = lane.inSeq;
        // Check this before verifying signatures, so that a duplicate delivery reverts cheaply.
        if (
            (count == 0 || delivery.toSeq() <= inSeq) &&
            (delivery.resultCount() == 0 || delivery.ackSeq() <= lane.ackSeq)
        ) revert NothingToDeliver();
        uint256 start = _checkHeader(delivery);

        // Effect
        (uint64 last, uint256 end) = count == 0 ? (inSeq, start) : _acceptMessages(inSeq, delivery, start, count);
        if (last > inSeq) lane.inSeq = last;
        if (!_acceptResults(lane, delivery, end) && last <= inSeq) revert NothingToDeliver();

        // Interaction
        if (last > inSeq) _executeAndRecord(lane, inSeq, last, delivery, start);
    }

    /// @inheritdoc IInbox
    function retry(uint64 sourceChainId, bytes calldata message) external nonReentrant {
        // Check
        Lane storage lane = _openLane(sourceChainId);
        if (message.length < MessageCodec.OVERHEAD_BYTES) revert MessageMalformed(message);
        uint64 seq = message.seqOf();
        bytes32 leaf = lane.retriable[seq];
        if (leaf == 0 || leaf != keccak256(message)) revert NotRetriable(sourceChainId, seq);
        if (_expired(message)) revert MessageExpired(seq, message.deadlineOf());

        // Effect
        delete lane.retriable[seq];
        bytes32 receiveId = messageId(sourceChainId, uint64(block.chainid), lane.remoteTag, seq).unwrap();
        emit MessageRetried(receiveId);

        // Interaction
        RecipientCall.Buffer memory buffer = RecipientCall.prepare(sourceChainId);
        uint256 length = buffer.fill(receiveId, message);
        // This check comes last, because the cost of `fill` grows with the payload.
        _requireGas(message, lane.minGas);
        if (!buffer.invoke(message.recipientOf(), gasleft(), length)) revert RetryFailed(seq);
    }

    /// @inheritdoc IInbox
    function retriable(uint64 sourceChainId, uint64 seq) external view returns (bytes32 leaf) {
        return LaneStorage.lanes()[sourceChainId].retriable[seq];
    }

    /// @inheritdoc IInbox
    function resultCheckpoint(uint64 sourceChainId, uint64 index) external view returns (bytes32) {
        return LaneStorage.lanes()[sourceChainId].resultCheckpoints[index];
    }

    /// @inheritdoc IInbox
    function headerDigest(Header calldata header) public view returns (bytes32) {
        return header.digest(block.chainid, address(this));
    }

    function _openLane(uint64 chainId) private view returns (Lane storage lane) {
        lane = LaneStorage.lanes()[chainId];
        // A tag of 0 means that the lane does not exist, because `addLane` rejects a gateway whose tag is 0.
        if (lane.remoteTag == 0) revert UnknownLane(chainId);
        if (lane.inPaused) revert LanePaused(chainId);
    }

    /// @dev Verifies the quorum's signatures over the lane header, and returns the offset of the first message.
    function _checkHeader(bytes calldata delivery) private view returns (uint256 start) {
        bytes32 digest = MessageHashUtils.toTypedDataHash(_domainSeparator(), QCPHash.headerStructHash(delivery));
        return _checkQuorum(delivery.epoch(), digest, delivery.signers(), delivery, DeliveryCodec.HEAD_BYTES);
    }

    /// @dev Returns the cached EIP-712 domain separator, or recomputes it if a fork has changed the chain ID.
    function _domainSeparator() private view returns (bytes32) {
        if (block.chainid == DEPLOYED_CHAIN_ID) return DEPLOYED_DOMAIN;
        return QCPHash.domainSeparator(block.chainid, address(this));
    }

    /// @dev Verifies the `count` messages at offset `start`. Appending their hashes and the hashes of the later
    /// messages to `accBefore` must reproduce the hash chain head in the lane header. The first message can be the next
    /// undelivered one or any earlier one. Returns the last message's sequence number and the offset of the
    /// acknowledgments.
    ///
    /// `accBefore`, the hash chain head before the first message, does not need to be signed. Because keccak256 is
    /// collision resistant, only one starting value can be found that leads to the signed head in this number of steps.
    function _acceptMessages(
        uint64 inSeq,
        bytes calldata delivery,
        uint256 start,
        uint256 count
    ) private pure returns (uint64 last, uint256 end) {
        bytes32 acc = delivery.accBefore();
        end = start;
        unchecked {
            // Counts are bounded by the calldata size, and sequence numbers never reach 2^64. If the first sequence
            // number is 0, `last` wraps around to the maximum and the next check reverts.
            (bytes calldata message, ) = delivery.messageAt(start);
            last = message.seqOf() - 1;
            if (last > inSeq) revert MessageOutOfOrder(last + 1, inSeq + 1);
            for (uint256 i = 0; i < count; ++i) {
                (message, end) = delivery.messageAt(end);
                if (message.length < MessageCodec.OVERHEAD_BYTES) revert MessageMalformed(message);
                if (message.seqOf() != ++last) revert MessageOutOfOrder(message.seqOf(), last);
                acc = HashChain.extend(acc, keccak256(message));
            }
            if (last > delivery.toSeq()) revert StaleHeader(delivery.toSeq(), last);
            bytes calldata leavesAfter = delivery.section(end, uint256(delivery.toSeq() - last) * 32);
            end += leavesAfter.length;
            acc = HashChain.extendAll(acc, leavesAfter);
        }
        if (acc != delivery.acc()) revert AccumulatorMismatch(acc, delivery.acc());
    }

    /// @dev Records the acknowledgments from offset `start` to the end of the delivery. Returns false if none is new.
    function _acceptResults(Lane storage lane, bytes calldata delivery, uint256 start) private returns (bool) {
        uint256 count = delivery.resultCount();
        if (count == 0) {
            if (start != delivery.length) revert DeliveryCodec.DeliveryMalformed(delivery.length, start);
            return false;
        }
        bytes calldata records = delivery.section(start, delivery.length - start);
        uint64 seq = _acknowledge(delivery.source(), lane, delivery.ackSeq(), delivery.resAcc(), count, records);
        if (seq == lane.ackSeq) return false;
        lane.ackSeq = seq;
        return true;
    }

    /// @dev Executes the messages `inSeq + 1` to `last`, and appends their acknowledgment to the hash chain `resAcc`.
    function _executeAndRecord(
        Lane storage lane,
        uint64 inSeq,
        uint64 last,
        bytes calldata delivery,
        uint256 start
    ) private {
        uint64 first;
        uint256 failures;
        unchecked {
            // The caller has checked that `last` is greater than `inSeq`, so neither operation can wrap.
            first = inSeq + 1;
            failures = _executeBatch(lane, first, delivery, start, last - inSeq);
        }

        // Effect: writing after the calls is safe, because only `deliver` updates `resAcc` and it is not reentrant.
        bytes32 leaf = HashChain.resultLeaf(first, last, failures, delivery.payout());
        bytes32 acc = HashChain.extend(lane.resAcc, leaf);
        lane.resAcc = acc;
        if (last / CHECKPOINT_INTERVAL != inSeq / CHECKPOINT_INTERVAL) {
            lane.resultCheckpoints[last / CHECKPOINT_INTERVAL] = acc;
        }
        emit BatchDelivered(delivery.source(), first, last, failures, delivery.payout());
    }

    /// @dev Executes `count` messages, starting with sequence number `first`. `cursor` is the offset of the delivery's
    /// first message, which may have been delivered before. Returns a bitmap in which bit `i` is set if message `first
    /// + i` failed. The hash of a failed message is stored for `retry`, unless the message is reclaimable.
    function _executeBatch(
        Lane storage lane,
        uint64 first,
        bytes calldata delivery,
        uint256 cursor,
        uint256 count
    ) private returns (uint256 failures) {
        // All calls reuse one calldata buffer, so memory grows only with the longest payload that is written to it.
        RecipientCall.Buffer memory buffer = RecipientCall.prepare(delivery.source());
        buffer.minGas = lane.minGas;
        // The sequence number is the lowest part of a message ID, so consecutive IDs differ by one.
        uint256 receiveId = uint256(
            messageId(delivery.source(), uint64(block.chainid), lane.remoteTag, first).unwrap()
        );
        unchecked {
            // Skip messages that an earlier delivery executed.
            while (delivery.uint64At(cursor + DeliveryCodec.LENGTH_BYTES) != first) {
                (, cursor) = delivery.messageAt(cursor);
            }
            for (uint256 i = 0; i < count; ++i) {
                bytes calldata message;
                (message, cursor) = delivery.messageAt(cursor);
                if (!_execute(buffer, bytes32(receiveId + i), message)) {
                    failures |= 1 << i;
                    if (!message.isReclaimable()) lane.retriable[first + uint64(i)] = keccak256(message);
                }
            }
        }
    }

    function _execute(
        RecipientCall.Buffer memory buffer,
        bytes32 receiveId,
        bytes calldata message
    ) private returns (bool) {
        address recipient = message.recipientOf();
        if (recipient == address(this) || _expired(message)) return false;
        uint256 length = buffer.fill(receiveId, message);
        return buffer.invoke(recipient, _requireGas(message, buffer.minGas), length);
    }

    /// @dev Returns the higher of the message's gas limit and `minGas`. Reverts unless enough gas is left to forward
    /// that much, given that a call receives at most 63/64 of the remaining gas (EIP-150). Without this check, the
    /// caller could make a message fail by supplying too little gas.
    function _requireGas(bytes calldata message, uint256 minGas) private view returns (uint256 gasLimit) {
        gasLimit = message.gasLimitOf();
        if (gasLimit < minGas) gasLimit = minGas;
        uint256 required;
        unchecked {
            // This cannot overflow, because a message's gas limit and a lane's `minGas` have 32 bits.
            required = (gasLimit * 64) / 63 + CALL_OVERHEAD_GAS;
        }
        if (gasleft() < required) revert InsufficientGas(message.seqOf(), gasleft(), required);
    }

    function _expired(bytes calldata message) private view returns (bool) {
        uint40 deadline = message.deadlineOf();
        return deadline != 0 && block.timestamp > deadline;
    }
}
