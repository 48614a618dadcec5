// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {Gateway} from "../../../contracts/crosschain/Gateway.sol";
import {LaneLimits, LaneView} from "../../../contracts/crosschain/IGateway.sol";
import {CompactAddress} from "../../../contracts/crosschain/libraries/CompactAddress.sol";
import {Header, LaneFees, Rotation, Status} from "../../../contracts/crosschain/types/QCP.sol";
import {Campaign} from "../support/Campaign.sol";
import {VM} from "../support/Cheats.sol";
import {OpenAuthority} from "../support/StandIns.sol";

/// @notice Records the messages that it executes. It rejects a payload that starts with 1 unless it is `lenient`.
contract Recipient {
    bool public lenient;
    bool public sawRepeat;
    uint256 public executed;
    mapping(bytes32 id => uint256) public rankOf;
    mapping(bytes32 id => bytes32) public contentOf;

    function setLenient(bool value) external {
        lenient = value;
    }

    function receiveMessage(bytes32 id, bytes calldata sender, bytes calldata payload) external returns (bytes4) {
        require(lenient || payload[0] != 0x01);
        if (rankOf[id] != 0) sawRepeat = true;
        (rankOf[id], contentOf[id]) = (++executed, keccak256(abi.encode(sender, payload)));
        return msg.sig;
    }
}

/// @notice Fuzzes two gateways that are connected in both directions. The campaign acts as the validators, who sign
/// only true headers, and as a deliverer who repeats, splits, reorders and forges deliveries.
contract GatewayCampaign is Campaign {
    struct Message {
        bytes32 id;
        bytes encoded;
        bytes32 content;
        uint256 fee;
        uint40 deadline;
        bool reclaimable;
        bool fragile;
        bool failed;
    }

    struct Ack {
        uint64 first;
        uint64 last;
        uint256 failures;
        address payout;
    }

    /// @dev One chain, with the messages that it has sent and the other chain's acknowledgments of them.
    /// @param heads The head of the hash chain after each number of messages.
    /// @param delivered The number of its messages that the other chain has delivered.
    /// @param recorded The number of acknowledgments that have come back.
    struct Side {
        Gateway gateway;
        uint64 chainId;
        bool paused;
        Message[] messages;
        bytes32[] heads;
        Ack[] acks;
        bytes32[] ackHeads;
        uint256 delivered;
        uint256 recorded;
        uint256 unpaidFees;
        mapping(address account => uint256) owed;
    }

    enum Forgery {
        None,
        Message,
        Ack,
        Gap,
        Signatures
    }

    /// @dev A range of messages or acknowledgments. A delivery contains those from `start` to `end` (exclusive, counted
    /// from 0), under a header that covers the first `signed`.
    struct Range {
        uint256 start;
        uint256 end;
        uint256 signed;
    }

    struct Delivery {
        uint256 from;
        Range messages;
        Range acks;
        uint64 epoch;
        address payout;
        Forgery forgery;
    }

    uint32 private constant GAS_LIMIT = 200_000;
    uint64 private constant OVERLAP = 30 minutes;
    /// @dev One lane starts with this many messages, so that the runs cross the end of a 256-bit status bitmap.
    uint256 private constant HISTORY = 250;

    Side[2] private _sides;
    Recipient private _recipient;
    uint64 private _epoch;
    mapping(uint64 epoch => uint256[]) private _keys;
    mapping(uint64 epoch => uint256) private _validUntil;

    function send(uint256 seed) external action(seed) {
        uint256 from = _draw(2);
        for (uint256 left = 1 + _draw(4); left != 0; --left) _sendMessage(from);
    }

    function deliver(uint256 seed) external action(seed) {
        for (uint256 i = 0; i < 2; ++i) _deliver(_plan(_draw(2), _oneIn(2)));
    }

    function forge(uint256 seed) external action(seed) {
        Delivery memory delivery = _plan(_draw(2), true);
        delivery.forgery = Forgery(1 + _draw(4));
        (Side storage source, Side storage target) = _ends(delivery.from);
        bool hasMessage = delivery.messages.end > source.delivered;
        if (target.paused || (delivery.forgery == Forgery.Ack ? delivery.acks.end == target.recorded : !hasMessage)) {
            return;
        }
        if (delivery.forgery == Forgery.Gap) {
            delivery.messages.start = source.delivered + 1;
            if (delivery.messages.start == delivery.messages.end) return;
        }
        uint256 executed = _recipient.executed();
        bool ok = _submit(delivery, _anyActor());
        _check(!ok || delivery.forgery != Forgery.Message, "MSG-3: An altered message is rejected");
        if (ok && delivery.forgery == Forgery.Ack) {
            // An acknowledgment whose last sequence number was lowered can look like a repetition, which the gateway
            // skips. The delivery must then have the same effect as one without any acknowledgments.
            LaneView memory lane = target.gateway.laneState(source.chainId);
            uint64 known = target.recorded == 0 ? 0 : target.acks[target.recorded - 1].last;
            _check(
                hasMessage && lane.ackSeq == known && lane.ackAcc == target.ackHeads[target.recorded],
                "MSG-4: An altered acknowledgment is never recorded"
            );
            _reach(true, "a forged acknowledgment is skipped as a repetition");
            if (hasMessage) _execute(source, delivery, executed);
        }
        _check(!ok || delivery.forgery != Forgery.Gap, "MSG-2: A delivery cannot skip a message");
        _check(!ok || delivery.forgery != Forgery.Signatures, "MSG-6: A delivery needs a quorum of distinct members");
        _reach(delivery.forgery == Forgery.Ack, "an acknowledgment is forged");
        _reach(delivery.forgery == Forgery.Gap, "a delivery leaves a gap");
    }

    /// @notice Retries one of the last few messages, whatever its status is.
    function retry(uint256 seed) external action(seed) {
        (Side storage source, Side storage target) = _ends(_draw(2));
        _recipient.setLenient(!_oneIn(4));
        for (uint256 i = 0; i < 4 && source.delivered != 0; ++i) {
            Message storage message = source.messages[source.delivered - 1 - _draw(Math.min(source.delivered, 4))];
            bytes memory encoded = message.encoded;
            if (_oneIn(4)) encoded[8 + _draw(20)] ^= 0x01;
            bool ok = _call(target, _anyActor(), 0, abi.encodeCall(target.gateway.retry, (source.chainId, encoded)));
            _check(!ok || !message.reclaimable, "MSG-5: A final failure is never executed");
            _check(!ok || _recipient.contentOf(message.id) == message.content, "MSG-3: A retry is never altered");
            _reach(ok, "a retry succeeds");
        }
        _recipient.setLenient(false);
    }

    function handleFees(uint256 seed) external action(seed) {
        Side storage side = _sides[_draw(2)];
        _reach(_withdraw(side, _anyActor()), "fees are withdrawn");
        if (side.messages.length == 0) return;
        Message storage message = side.messages[side.messages.length - 1 - _draw(Math.min(side.messages.length, 6))];
        uint256 amount = _amount(1e9) * 1e6;
        if (!_call(side, _anyActor(), amount, abi.encodeCall(side.gateway.topUp, (message.id)))) return;
        _reach(true, "a fee is topped up");
        message.fee += amount;
        side.unpaidFees += amount;
    }

    function operate(uint256 seed) external action(seed) {
        uint256 side = _draw(2);
        _setPaused(side, !_sides[side].paused && _oneIn(5));
        if (_oneIn(3)) _rotate();
        else VM.warp(block.timestamp + _draw(40 minutes));
    }

    function _deploy() internal override {
        _recipient = new Recipient();
        address authority = address(new OpenAuthority());
        Rotation memory genesis = _nextRotation();
        for (uint256 i = 0; i < 2; ++i) {
            VM.chainId(_sides[i].chainId = i == 0 ? 56 : 8453);
            _sides[i].gateway = new Gateway(authority, 4, 1 hours, OVERLAP, genesis);
        }
        LaneLimits memory limits;
        (limits.headerInterval, limits.maxGas, limits.maxBytes) = (1, 1_000_000, 1_000);
        for (uint256 i = 0; i < 2; ++i) {
            (Side storage side, Side storage other) = _ends(i);
            VM.chainId(side.chainId);
            side.gateway.addLane(other.chainId, address(other.gateway), limits);
            side.gateway.setFees(other.chainId, LaneFees(1_000, 1, 10));
            LaneView memory lane = side.gateway.laneState(other.chainId);
            side.heads.push(lane.outAcc);
            side.ackHeads.push(lane.ackAcc);
        }
        for (uint256 i = 0; i < HISTORY; ++i) _sendMessage(0);
        _drain();
    }

    function _checkState() internal override {
        _check(!_recipient.sawRepeat(), "MSG-2: A message succeeds at most once");
        for (uint256 i = 0; i < 2; ++i) {
            (Side storage side, Side storage other) = _ends(i);
            VM.chainId(side.chainId);
            LaneView memory lane = side.gateway.laneState(other.chainId);
            _check(
                lane.outSeq == side.messages.length && lane.outAcc == side.heads[side.messages.length],
                "MSG-1: The hash chain covers every accepted message"
            );
            _check(
                lane.inSeq == other.delivered && lane.resAcc == other.ackHeads[other.acks.length],
                "MSG-4: Every delivered message is acknowledged once"
            );
            uint256 owed = side.unpaidFees;
            for (uint256 k = 0; k < ACTORS; ++k) {
                uint256 credit = side.gateway.owed(_actor(k), address(0));
                _check(credit == side.owed[_actor(k)], "MSG-11: Each fee is credited once, to its deliverer");
                owed += credit;
            }
            _check(address(side.gateway).balance == owed, "MSG-10: The balance covers all fees");
        }
    }

    function _finish() internal override {
        for (uint256 i = 0; i < 2; ++i) _setPaused(i, false);
        _drain();
        for (uint256 i = 0; i < 2; ++i) {
            Side storage side = _sides[i];
            _check(
                side.delivered == side.messages.length && side.recorded == side.acks.length,
                "MSG-13: Both lanes can be drained"
            );
        }
        for (uint256 i = 0; i < 2 * ACTORS; ++i) _withdraw(_sides[i % 2], _actor(i / 2));
        _check(
            address(_sides[0].gateway).balance + address(_sides[1].gateway).balance == 0,
            "MSG-10: All fees can be withdrawn in the end"
        );
        _sendMessage(0);
        VM.warp(_validUntil[_epoch] + _draw(2));
        _deliver(_plan(0, true));
    }

    function _sendMessage(uint256 from) private {
        (Side storage source, Side storage target) = _ends(from);
        Message memory message;
        (message.fragile, message.reclaimable) = (_oneIn(3), _oneIn(3));
        if (_oneIn(4)) message.deadline = uint40(block.timestamp + 1 + _draw(30 minutes));
        bytes memory payload = abi.encodePacked(message.fragile, new bytes(_draw(40)), uint8(_draw(256)));
        message.fee = source.gateway.quote(target.chainId, payload.length, GAS_LIMIT);
        address sender = _anyActor();
        bool ok = _call(source, sender, message.fee, _sendCall(target.chainId, message, payload));
        _check(ok != source.paused, "MSG-8: A message is accepted unless its lane is paused");
        if (!ok) return;

        uint64 seq = uint64(source.messages.length + 1);
        uint64 tag = uint64(uint160(address(source.gateway)));
        message.id = bytes32(abi.encodePacked(source.chainId, target.chainId, tag, seq));
        message.encoded = abi.encodePacked(seq, sender, _recipient, GAS_LIMIT);
        message.encoded = abi.encodePacked(message.encoded, message.deadline, message.reclaimable, payload);
        message.content = keccak256(abi.encode(CompactAddress.format(source.chainId, sender), payload));
        source.heads.push(keccak256(abi.encode(source.heads[seq - 1], keccak256(message.encoded))));
        source.messages.push(message);
        source.unpaidFees += message.fee;
    }

    function _deliver(Delivery memory delivery) private {
        (Side storage source, Side storage target) = _ends(delivery.from);
        if (_epoch > 1 && _oneIn(4)) delivery.epoch -= uint64(1 + _draw(Math.min(_epoch - 1, 2)));
        _deliverAsPlanned(source, target, delivery);
    }

    function _deliverAsPlanned(Side storage source, Side storage target, Delivery memory delivery) private {
        bool isNew = delivery.messages.end > source.delivered || delivery.acks.end > target.recorded;
        bool isValid = block.timestamp <= _validUntil[delivery.epoch];
        (address deliverer, uint256 executed) = (_anyActor(), _recipient.executed());
        bool ok = _submit(delivery, deliverer);
        _check(!ok || isValid, "MSG-7: Only the last two epochs are valid, until they expire");
        _check(!ok || !target.paused, "MSG-8: A paused lane delivers nothing");
        _check(ok || !isNew || !isValid || target.paused, "MSG-12: A true delivery with anything new is accepted");
        _reach(isNew && !isValid && delivery.epoch < _epoch, "a retired epoch signs a delivery");
        if (!ok) return;
        _reach(delivery.epoch < _epoch, "the previous epoch delivers during the overlap");
        if (delivery.messages.end > source.delivered) _execute(source, delivery, executed);
        while (target.recorded < delivery.acks.end) _record(target, deliverer);
    }

    /// @dev Updates the model for the new messages of a delivery. The recipient had executed `rank` messages before it.
    function _execute(Side storage source, Delivery memory delivery, uint256 rank) private {
        _reach(delivery.messages.start < source.delivered, "a delivery repeats earlier messages");
        _reach(delivery.messages.end < delivery.messages.signed, "a delivery is partial");
        Ack memory ack = Ack(uint64(source.delivered + 1), uint64(delivery.messages.end), 0, delivery.payout);
        for (uint256 seq = ack.first; seq <= ack.last; ++seq) {
            Message storage message = source.messages[seq - 1];
            bool isExpired = message.deadline != 0 && block.timestamp > message.deadline;
            _reach(isExpired, "a message expires");
            message.failed = message.fragile || isExpired;
            if (message.failed) ack.failures |= 1 << (seq - ack.first);
            _check(
                _recipient.rankOf(message.id) == (message.failed ? 0 : ++rank),
                "MSG-2: Unexpired messages are executed in order"
            );
            _check(
                message.failed || _recipient.contentOf(message.id) == message.content,
                "MSG-3: The recipient gets the sender and payload that were sent"
            );
        }
        _reach(ack.first < 256 && ack.last >= 256, "a batch spans two status words");
        source.ackHeads.push(keccak256(abi.encode(source.ackHeads[source.acks.length], keccak256(_encode(ack)))));
        source.acks.push(ack);
        source.delivered = ack.last;
    }

    function _record(Side storage side, address relayer) private {
        Ack storage ack = side.acks[side.recorded++];
        for (uint256 seq = ack.first; seq <= ack.last; ++seq) {
            Message storage message = side.messages[seq - 1];
            side.unpaidFees -= message.fee;
            side.owed[ack.payout == address(0) ? relayer : ack.payout] += message.fee;
            Status failure = message.reclaimable ? Status.FailedFinal : Status.Failed;
            Status status = side.gateway.statusOf(message.id);
            _check(status == (message.failed ? failure : Status.Succeeded), "MSG-5: The status is the true outcome");
            _reach(status == Status.FailedFinal, "a failure becomes final");
        }
    }

    /// @dev Delivers all messages and acknowledgments in both directions.
    function _drain() private {
        for (uint256 i = 0; i < 3; ++i) {
            (Side storage source, Side storage target) = _ends(i % 2);
            _deliverAsPlanned(source, target, _plan(i % 2, true));
        }
    }

    function _plan(uint256 from, bool isComplete) private returns (Delivery memory delivery) {
        (Side storage source, Side storage target) = _ends(from);
        (delivery.from, delivery.epoch) = (from, _epoch);
        delivery.messages = _range(source.delivered, source.messages.length, isComplete);
        delivery.acks = _range(target.recorded, target.acks.length, isComplete);
        if (!_oneIn(4)) delivery.payout = _anyActor();
    }

    /// @dev Draws a range of `total` items, of which the first `done` have arrived. It may repeat up to two of those.
    function _range(uint256 done, uint256 total, bool isComplete) private returns (Range memory range) {
        range.start = done - _draw(Math.min(done, 2) + 1);
        range.signed = isComplete ? total : total - _draw(Math.min(total - range.start, 2) + 1);
        range.end = isComplete ? total : range.start + _draw(range.signed - range.start + 1);
    }

    function _submit(Delivery memory delivery, address deliverer) private returns (bool) {
        (Side storage source, Side storage target) = _ends(delivery.from);
        bytes memory body = bytes.concat(_encodeMessages(source, delivery), _encodeAcks(target, delivery));
        bytes memory encoded = bytes.concat(_encodeHead(source, target, delivery), body);
        return _call(target, deliverer, 0, abi.encodeCall(target.gateway.deliver, (encoded)));
    }

    function _encodeHead(
        Side storage source,
        Side storage target,
        Delivery memory plan
    ) private returns (bytes memory) {
        Header memory header;
        (header.source, header.epoch) = (source.chainId, plan.epoch);
        (header.toSeq, header.acc) = (uint64(plan.messages.signed), source.heads[plan.messages.signed]);
        header.ackSeq = plan.acks.signed == 0 ? 0 : target.acks[plan.acks.signed - 1].last;
        header.resAcc = target.ackHeads[plan.acks.signed];
        VM.chainId(target.chainId);
        (uint256 bits, bytes memory signatures) = _sign(
            plan.epoch,
            target.gateway.headerDigest(header),
            plan.forgery == Forgery.Signatures
        );
        bytes memory head = abi.encodePacked(header.source, header.sourceBlock, header.epoch, header.toSeq, header.acc);
        head = abi.encodePacked(head, header.ackSeq, header.resAcc, plan.payout, uint24(bits));
        head = abi.encodePacked(head, uint16(plan.messages.end - plan.messages.start));
        head = abi.encodePacked(head, uint16(plan.acks.end - plan.acks.start));
        return abi.encodePacked(head, source.heads[plan.messages.start], signatures);
    }

    function _encodeMessages(Side storage source, Delivery memory delivery) private returns (bytes memory encoded) {
        Range memory range = delivery.messages;
        for (uint256 i = range.start; range.end != range.start && i < range.signed; ++i) {
            bytes memory message = source.messages[i].encoded;
            if (delivery.forgery == Forgery.Message && i + 1 == range.end) message[_draw(message.length)] ^= 0x01;
            if (i < range.end) encoded = abi.encodePacked(encoded, uint24(message.length), message);
            else encoded = abi.encodePacked(encoded, keccak256(message));
        }
    }

    function _encodeAcks(Side storage target, Delivery memory delivery) private returns (bytes memory encoded) {
        Range memory range = delivery.acks;
        for (uint256 i = range.start; range.end != range.start && i < range.signed; ++i) {
            bytes memory ack = _encode(target.acks[i]);
            if (delivery.forgery == Forgery.Ack && i + 1 == range.end) ack = _alter(target.acks[i]);
            encoded = i < range.end ? bytes.concat(encoded, ack) : bytes.concat(encoded, keccak256(ack));
        }
    }

    /// @dev Encodes an acknowledgment with one flipped bit, or with the last sequence number of its predecessor.
    function _alter(Ack memory ack) private returns (bytes memory encoded) {
        if (_oneIn(2)) return _encode(Ack(ack.first, ack.first - 1, ack.failures, ack.payout));
        encoded = _encode(ack);
        encoded[_draw(encoded.length)] ^= 0x01;
    }

    /// @dev Signs with a random quorum of an epoch. If `isForged`, the last signature is missing, or is made by an
    /// outsider, or repeats the one before it.
    function _sign(
        uint64 epoch,
        bytes32 digest,
        bool isForged
    ) private returns (uint256 bits, bytes memory signatures) {
        uint256[] storage keys = _keys[epoch];
        (uint256 needed, uint256 key) = (Math.ceilDiv(2 * keys.length, 3), 0);
        for (uint256 i = 0; needed != 0; ++i) {
            if (_draw(keys.length - i) >= needed) continue;
            if (--needed != 0 || !isForged) key = keys[i];
            else if (_oneIn(3)) break;
            else if (_oneIn(2)) key = 1;
            (bytes32 r, bytes32 vs) = VM.signCompact(key, digest);
            signatures = bytes.concat(signatures, r, vs);
            bits |= 1 << i;
        }
    }

    function _rotate() private {
        uint64 signing = _epoch;
        Rotation memory rotation = _nextRotation();
        for (uint256 i = 0; i < 2; ++i) {
            Gateway gateway = _sides[i].gateway;
            VM.chainId(_sides[i].chainId);
            (uint256 bits, bytes memory signatures) = _sign(signing, gateway.rotationDigest(rotation), false);
            gateway.rotate(rotation, bits, signatures);
        }
        (_validUntil[signing - 1], _validUntil[signing]) = (0, block.timestamp + OVERLAP);
    }

    /// @dev Starts the next epoch in the model. It has four to seven new keys, sorted by their addresses.
    function _nextRotation() private returns (Rotation memory rotation) {
        rotation = Rotation(++_epoch, uint64(block.timestamp + 7 days), new address[](4 + _draw(4)));
        _validUntil[_epoch] = rotation.validUntil;
        uint256[] memory keys = new uint256[](rotation.signers.length);
        for (uint256 i = 0; i < keys.length; ++i) {
            (uint256 key, uint256 at) = (10 * uint256(_epoch) + i, i);
            address signer = VM.addr(key);
            for (; at != 0 && rotation.signers[at - 1] > signer; --at) {
                (rotation.signers[at], keys[at]) = (rotation.signers[at - 1], keys[at - 1]);
            }
            (rotation.signers[at], keys[at]) = (signer, key);
        }
        _keys[_epoch] = keys;
    }

    function _setPaused(uint256 index, bool paused) private {
        (Side storage side, Side storage other) = _ends(index);
        if (paused) side.gateway.pauseLane(other.chainId);
        else side.gateway.unpauseLane(other.chainId);
        side.paused = paused;
    }

    function _withdraw(Side storage side, address account) private returns (bool ok) {
        ok = _call(side, account, 0, abi.encodeCall(side.gateway.withdraw, (address(0), account)));
        if (ok) side.owed[account] = 0;
    }

    function _call(Side storage side, address sender, uint256 value, bytes memory data) private returns (bool) {
        VM.chainId(side.chainId);
        return _send(sender, address(side.gateway), value, data);
    }

    function _sendCall(
        uint64 chainId,
        Message memory message,
        bytes memory payload
    ) private view returns (bytes memory) {
        bytes[] memory attributes = new bytes[](2);
        attributes[0] = abi.encodeWithSignature("deadline(uint256)", message.deadline);
        attributes[1] = abi.encodeWithSignature("reclaimable(bool)", message.reclaimable);
        bytes memory recipient = CompactAddress.format(chainId, address(_recipient));
        return abi.encodeCall(_sides[0].gateway.sendMessage, (recipient, payload, attributes));
    }

    function _ends(uint256 from) private view returns (Side storage source, Side storage target) {
        return (_sides[from], _sides[1 - from]);
    }

    function _encode(Ack memory ack) private pure returns (bytes memory) {
        return abi.encodePacked(ack.first, ack.last, ack.failures, ack.payout);
    }
}
