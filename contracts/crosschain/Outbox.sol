// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC7786GatewaySource} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {Payouts} from "../token/Payouts.sol";
import {IOutbox} from "./IOutbox.sol";
import {CompactAddress} from "./libraries/CompactAddress.sol";
import {DeliveryCodec} from "./libraries/DeliveryCodec.sol";
import {FeeLedger} from "./libraries/FeeLedger.sol";
import {HashChain} from "./libraries/HashChain.sol";
import {MessageCodec} from "./libraries/MessageCodec.sol";
import {Lane, LaneStorage} from "./types/Lane.sol";
import {MessageId, messageId, tagOf} from "./types/MessageId.sol";
import {Envelope, Status} from "./types/QCP.sol";

/// @title Outbox
/// @notice Queues outgoing messages and records their acknowledgments. Each lane commits to its messages with a hash
/// chain, whose head the validators sign. See `IOutbox`.
abstract contract Outbox is IOutbox, Payouts {
    using MessageCodec for Envelope;
    using DeliveryCodec for bytes;
    using FeeLedger for Lane;

    bytes4 private constant GAS_LIMIT = bytes4(keccak256("gasLimit(uint256)"));
    bytes4 private constant DEADLINE = bytes4(keccak256("deadline(uint256)"));
    bytes4 private constant RECLAIMABLE = bytes4(keccak256("reclaimable(bool)"));
    /// @dev Length of an encoded attribute: a 4-byte selector and one 32-byte word.
    uint256 private constant ATTRIBUTE_BYTES = 36;

    /// @notice The gas limit of a message that has no `gasLimit` attribute.
    uint32 public constant DEFAULT_GAS_LIMIT = 200_000;
    /// @notice Maximum number of unacknowledged messages in a lane. The limit ensures that the hashes needed to prove
    /// any of them fit in one delivery.
    uint64 public constant MAX_IN_FLIGHT = 2_048;
    /// @notice Number of messages between two stored hash chain heads. See `checkpoint`.
    uint64 public constant CHECKPOINT_INTERVAL = 256;

    /// @inheritdoc IERC7786GatewaySource
    function supportsAttribute(bytes4 selector) external pure returns (bool) {
        return selector == GAS_LIMIT || selector == DEADLINE || selector == RECLAIMABLE;
    }

    /// @inheritdoc IERC7786GatewaySource
    /// @dev Anyone can call this. See `IOutbox` for the attributes and the fee.
    function sendMessage(
        bytes calldata recipient,
        bytes calldata payload,
        bytes[] calldata attributes
    ) external payable returns (bytes32) {
        // Check
        (uint64 chainId, address account) = _parseRecipient(recipient);
        Envelope memory envelope = _admit(chainId, payload.length, attributes);
        envelope.sender = msg.sender;
        envelope.recipient = account;

        // Effect
        bytes32 sendId = _append(chainId, envelope, keccak256(envelope.encode(payload)));

        bytes memory sender = CompactAddress.format(uint64(block.chainid), msg.sender);
        emit MessageSent(sendId, sender, recipient, payload, 0, attributes);
        return sendId;
    }

    /// @inheritdoc IOutbox
    function topUp(bytes32 sendId) external payable {
        Status status = statusOf(sendId);
        if (status != Status.Pending) revert NotPending(sendId, status);
        if (msg.value == 0 || msg.value % FeeLedger.UNIT != 0) revert InvalidTopUp(msg.value, FeeLedger.UNIT);
        MessageId id = MessageId.wrap(sendId);
        _fund(LaneStorage.lanes()[id.targetChainId()], id.seq(), sendId);
    }

    /// @inheritdoc IOutbox
    function quote(uint64 chainId, uint256 payloadBytes, uint256 gasLimit) external view returns (uint256 fee) {
        Lane storage lane = LaneStorage.lanes()[chainId];
        (uint256 maxGas, uint256 maxBytes) = (lane.maxGas, lane.maxBytes);
        if (maxGas == 0) revert UnknownLane(chainId);
        if (payloadBytes > maxBytes) revert PayloadTooLong(payloadBytes, maxBytes);
        if (gasLimit > maxGas) revert GasLimitTooHigh(gasLimit, maxGas);
        return lane.price(gasLimit, payloadBytes) * FeeLedger.UNIT;
    }

    /// @inheritdoc IOutbox
    function feeOf(bytes32 sendId) external view returns (uint256 fee) {
        if (statusOf(sendId) == Status.Unknown) return 0;
        MessageId id = MessageId.wrap(sendId);
        return LaneStorage.lanes()[id.targetChainId()].sum(id.seq(), id.seq()) * FeeLedger.UNIT;
    }

    /// @inheritdoc IOutbox
    function statusOf(bytes32 sendId) public view returns (Status) {
        MessageId id = MessageId.wrap(sendId);
        Lane storage lane = LaneStorage.lanes()[id.targetChainId()];
        uint64 seq = id.seq();
        if (
            id.sourceChainId() != block.chainid ||
            id.gatewayTag() != tagOf(address(this)) ||
            seq == 0 ||
            seq > lane.outSeq
        ) return Status.Unknown;
        if (seq > lane.ackSeq) return Status.Pending;
        if (!_bit(lane.failures, seq)) return Status.Succeeded;
        return _bit(lane.reclaimable, seq) ? Status.FailedFinal : Status.Failed;
    }

    /// @inheritdoc IOutbox
    function checkpoint(uint64 chainId, uint64 index) external view returns (bytes32) {
        return LaneStorage.lanes()[chainId].checkpoints[index];
    }

    /// @dev Ignores the token argument, because fees are always paid in the native token.
    function _transferOut(address, address to, uint256 amount) internal override {
        Address.sendValue(payable(to), amount);
    }

    /// @dev Records the first `count` acknowledgments in `records`, which are 68 bytes each, and skips those already
    /// recorded. Together with the hashes that follow them, they must reproduce the signed hash chain head `resAcc`.
    /// Returns the sequence number of the last acknowledged message. The caller stores it, because it writes the same
    /// slot anyway.
    function _acknowledge(
        uint64 chainId,
        Lane storage lane,
        uint64 ackSeq,
        bytes32 resAcc,
        uint256 count,
        bytes calldata records
    ) internal returns (uint64 seq) {
        if (ackSeq > lane.outSeq) revert AckAhead(ackSeq, lane.outSeq);
        uint64 known = lane.ackSeq;
        seq = known;
        bytes32 acc = lane.ackAcc;
        uint256 cursor = 0;
        for (uint256 i = 0; i < count; ++i) {
            bytes calldata record = records.section(cursor, DeliveryCodec.RESULT_BYTES);
            cursor += DeliveryCodec.RESULT_BYTES;
            if (record.uint64At(8) <= known) continue;
            seq = _record(chainId, lane, seq, ackSeq, record);
            acc = HashChain.extend(acc, keccak256(record));
        }
        // Nothing is stored if no acknowledgment is new, so the remaining hashes need no verification.
        if (seq == known) return seq;
        lane.ackAcc = acc;
        bytes calldata leavesAfter = records[cursor:];
        if (leavesAfter.length % 32 != 0) revert DeliveryCodec.DeliveryMalformed(leavesAfter.length, 32);
        acc = HashChain.extendAll(acc, leavesAfter);
        if (acc != resAcc) revert ResultMismatch(acc, resAcc);
    }

    function _record(
        uint64 chainId,
        Lane storage lane,
        uint64 seq,
        uint64 ackSeq,
        bytes calldata record
    ) private returns (uint64 last) {
        uint64 first = record.uint64At(0);
        last = record.uint64At(8);
        if (first != seq + 1 || last < first || last > ackSeq || last - first > 255) {
            revert ResultOutOfOrder(first, last, seq + 1);
        }
        uint256 failures = uint256(record.wordAt(16));
        // A bit beyond the batch would mark a message as failed before it has been acknowledged.
        if ((failures >> (last - first)) >> 1 != 0) revert FailureOutOfRange(failures, last - first + 1);
        address payout = address(bytes20(record.wordAt(48)));
        if (failures != 0) _recordFailures(lane, first, failures);
        emit ResultRecorded(chainId, first, last, failures, payout);
        if (lane.hasFees) _credit(lane, first, last, payout);
    }

    /// @dev Credits the fees of the messages `first` to `last` to `payout`. If the deliverer specified no payout
    /// account, they go to the caller who relays the acknowledgment. Each acknowledgment is recorded once, so each fee
    /// is credited once.
    function _credit(Lane storage lane, uint64 first, uint64 last, address payout) private {
        uint256 amount = lane.sum(first, last) * FeeLedger.UNIT;
        if (amount == 0) return;
        address payee = payout == address(0) ? msg.sender : payout;
        _owe(payee, BNB, amount);
        emit FeesCredited(payee, amount);
    }

    /// @dev Adds `msg.value`, which must be a multiple of `FeeLedger.UNIT`, to a message's fee.
    function _fund(Lane storage lane, uint64 seq, bytes32 sendId) private {
        lane.add(seq, msg.value / FeeLedger.UNIT);
        emit MessageFunded(sendId, msg.value);
    }

    /// @dev Copies a batch's failure bitmap into storage. The bitmap starts at the batch's first message, while stored
    /// words start at multiples of 256, so it can span two words.
    function _recordFailures(Lane storage lane, uint64 first, uint256 failures) private {
        uint64 shift = first & 0xff;
        lane.failures[first >> 8] |= failures << shift;
        if (shift != 0) {
            uint256 high = failures >> (256 - shift);
            if (high != 0) lane.failures[(first >> 8) + 1] |= high;
        }
    }

    /// @dev Builds the envelope (the fields other than the payload) of the lane's next message. The caller fills in the
    /// sender and recipient. Reverts if the lane is unknown, paused or full, if the payload length or the attributes
    /// are invalid, or if `msg.value` is not exactly the fee.
    function _admit(
        uint64 chainId,
        uint256 length,
        bytes[] calldata attributes
    ) private view returns (Envelope memory envelope) {
        Lane storage lane = LaneStorage.lanes()[chainId];
        (uint64 last, uint32 maxGas, uint24 maxBytes, bool paused) = (
            lane.outSeq,
            lane.maxGas,
            lane.maxBytes,
            lane.outPaused
        );
        if (maxGas == 0) revert UnknownLane(chainId);
        if (paused) revert LanePaused(chainId);
        uint64 inFlight = last - lane.ackSeq;
        if (inFlight >= MAX_IN_FLIGHT) revert LaneFull(chainId, inFlight);
        if (length > maxBytes) revert PayloadTooLong(length, maxBytes);
        envelope.seq = last + 1;
        envelope.gasLimit = DEFAULT_GAS_LIMIT;
        _parseAttributes(envelope, attributes, maxGas);
        uint256 fee = lane.price(envelope.gasLimit, length) * FeeLedger.UNIT;
        if (msg.value != fee) revert WrongFee(msg.value, fee);
    }

    function _append(uint64 chainId, Envelope memory envelope, bytes32 leaf) private returns (bytes32 sendId) {
        Lane storage lane = LaneStorage.lanes()[chainId];
        uint64 seq = envelope.seq;
        bytes32 acc = HashChain.extend(lane.outAcc, leaf);
        lane.outAcc = acc;
        lane.outSeq = seq;
        if (seq % CHECKPOINT_INTERVAL == 0) lane.checkpoints[seq / CHECKPOINT_INTERVAL] = acc;
        if (envelope.reclaimable) lane.reclaimable[seq >> 8] |= 1 << (seq & 0xff);
        sendId = messageId(uint64(block.chainid), chainId, tagOf(address(this)), seq).unwrap();
        if (msg.value != 0) _fund(lane, seq, sendId);
    }

    function _parseRecipient(bytes calldata recipient) private pure returns (uint64, address) {
        (uint256 chainId, address account) = CompactAddress.parse(recipient);
        if (account == address(0)) revert InvalidRecipient(recipient);
        if (chainId > type(uint64).max) revert UnknownLane(chainId);
        return (uint64(chainId), account);
    }

    function _parseAttributes(Envelope memory envelope, bytes[] calldata attributes, uint32 maxGas) private view {
        uint256 seen = 0;
        for (uint256 i = 0; i < attributes.length; ++i) {
            bytes calldata attribute = attributes[i];
            if (attribute.length < 4) revert InvalidAttribute(attribute);
            bytes4 selector = bytes4(attribute[:4]);
            uint256 kind =
                selector == GAS_LIMIT
                    ? 1
                    : selector == DEADLINE
                        ? 2
                        : selector == RECLAIMABLE
                            ? 4
                            : 0;
            if (kind == 0) revert UnsupportedAttribute(selector);
            if (seen & kind != 0) revert DuplicateAttribute(selector);
            if (attribute.length != ATTRIBUTE_BYTES) revert InvalidAttribute(attribute);
            seen |= kind;

            uint256 value = uint256(bytes32(attribute[4:]));
            if (kind == 1) {
                if (value > maxGas) revert GasLimitTooHigh(value, maxGas);
                envelope.gasLimit = uint32(value);
            } else if (kind == 2) {
                if (value != 0 && (value <= block.timestamp || value > type(uint40).max)) {
                    revert DeadlineOutOfRange(value, block.timestamp + 1);
                }
                envelope.deadline = uint40(value);
            } else {
                if (value > 1) revert InvalidAttribute(attribute);
                envelope.reclaimable = value == 1;
            }
        }
    }

    function _bit(mapping(uint64 word => uint256 bits) storage map, uint64 seq) private view returns (bool) {
        return (map[seq >> 8] >> (seq & 0xff)) & 1 == 1;
    }
}
