// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {ERC7786Recipient} from "@openzeppelin/contracts/crosschain/ERC7786Recipient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IOutbox} from "../crosschain/IOutbox.sol";
import {CompactAddress} from "../crosschain/libraries/CompactAddress.sol";
import {Status} from "../crosschain/types/QCP.sol";
import {AssetId} from "../game/libraries/AssetId.sol";
import {InboundLimit} from "../qsc/libraries/InboundLimit.sol";
import {IItemBridge} from "./IItemBridge.sol";

/// @title ItemBridge
/// @notice Messages, records and limits of both ends. The inheriting contract moves the pieces: see `_take` and `_give`.
abstract contract ItemBridge is IItemBridge, AccessManaged, ERC7786Recipient {
    using AssetId for uint256;
    using InboundLimit for InboundLimit.Limit;

    /// @dev A sent transfer, in one slot. `room` is the part of the limit that it has refilled.
    struct Transfer {
        bytes24 digest;
        uint64 room;
    }

    /// @dev `address from ‖ address to ‖ uint256 id ‖ uint64 amount`
    uint256 internal constant TRANSFER_BYTES = 80;
    /// @dev A release in which every slot is new leaves more than half of it to the receiver's hook.
    uint256 internal constant MIN_MESSAGE_GAS = 250_000;
    uint24 private constant WINDOW_SECONDS = 1 days;
    /// @dev Units of a limit in one piece. Each second refills whole units, so frequent transfers round nothing away.
    uint96 private constant PIECE = WINDOW_SECONDS;
    /// @dev 20 and 1,000 pieces. A product with `PIECE` would be computed at each send.
    uint96 private constant FIRST_UNIQUE_CAPACITY = 20 * 1 days;
    uint96 private constant FIRST_STACKABLE_CAPACITY = 1_000 * 1 days;

    /// @inheritdoc IItemBridge
    IOutbox public immutable GATEWAY;

    /// @inheritdoc IItemBridge
    mapping(uint64 chainId => address) public counterpartOn;
    mapping(bytes32 sendId => Transfer) private _transfers;
    mapping(uint64 chainId => mapping(uint256 itemId => InboundLimit.Limit)) private _limits;

    constructor(address manager, IOutbox gateway) AccessManaged(manager) {
        GATEWAY = gateway;
    }

    /// @inheritdoc IItemBridge
    function send(
        uint64 chainId,
        address to,
        uint256 id,
        uint64 amount,
        uint256 deadline,
        uint256 gasLimit
    ) external payable returns (bytes32 sendId) {
        // Check
        if (to == address(0)) revert InvalidItemRecipient(to);

        // Effect
        uint64 room = _makeRoom(chainId, id, amount);

        // Interaction: neither call reaches a stranger's code. The gateway creates the id, so the record follows.
        _take(chainId, id, amount);
        sendId = _post(
            chainId,
            abi.encodePacked(msg.sender, to, id, amount),
            deadline,
            Math.max(gasLimit, MIN_MESSAGE_GAS)
        );
        _transfers[sendId] = Transfer(_digest(msg.sender, chainId, id, amount), room);
        emit ItemSent(sendId, msg.sender, chainId, to, id, amount);
    }

    /// @inheritdoc IItemBridge
    function reclaim(
        bytes32 sendId,
        address from,
        uint64 chainId,
        uint256 id,
        uint64 amount,
        address receiver
    ) external {
        // Check
        if (!isRecorded(sendId, from, chainId, id, amount)) revert NothingToReclaim(sendId);
        if (receiver != from && msg.sender != from) revert NotItemSender(msg.sender, from);
        Status status = GATEWAY.statusOf(sendId);
        if (status != Status.FailedFinal) revert NotReclaimable(sendId, status);

        // Effect: the room that the send made counts as an arrival, or forged failures would lift the limit.
        _useRoom(chainId, id, _transfers[sendId].room);
        delete _transfers[sendId];
        emit ItemReclaimed(sendId, receiver, id, amount);

        // Interaction
        _give(chainId, receiver, id, amount);
    }

    /// @inheritdoc IItemBridge
    function raiseLimit(uint64 chainId, uint256 id, uint64 capacity) external restricted {
        // Check
        _requireLinked(chainId);
        (InboundLimit.Limit storage limit, InboundLimit.Limit memory present) = _limit(chainId, id);
        if (capacity * PIECE <= present.capacity) revert ItemLimitNotHigher(capacity, present.capacity / PIECE);

        // Effect
        limit.set(present, capacity * PIECE, WINDOW_SECONDS);
        emit ItemLimitRaised(chainId, id.itemOf(), capacity);
    }

    /// @inheritdoc IItemBridge
    function fee(uint64 chainId, uint256 gasLimit) external view returns (uint256) {
        return GATEWAY.quote(chainId, TRANSFER_BYTES, Math.max(gasLimit, MIN_MESSAGE_GAS));
    }

    /// @inheritdoc IItemBridge
    function inboundLimit(uint64 chainId, uint256 id) external view returns (uint256 capacity, uint256 available) {
        (, InboundLimit.Limit memory present) = _limit(chainId, id);
        return (present.capacity / PIECE, InboundLimit.available(present) / PIECE);
    }

    /// @inheritdoc IItemBridge
    function isRecorded(
        bytes32 sendId,
        address from,
        uint64 chainId,
        uint256 id,
        uint64 amount
    ) public view returns (bool) {
        return _transfers[sendId].digest == _digest(from, chainId, id, amount);
    }

    /// @dev Takes pieces of the caller that leave for a chain.
    function _take(uint64 chainId, uint256 id, uint64 amount) internal virtual;

    /// @dev Releases pieces that come from a chain, or did not reach it. Calls the receiver's hook last.
    function _give(uint64 chainId, address to, uint256 id, uint64 amount) internal virtual;

    function _link(uint64 chainId, address counterpart) internal {
        // Check
        if (counterpart == address(0) || chainId == block.chainid) revert InvalidLink(chainId, counterpart);
        if (counterpartOn[chainId] != address(0)) revert ItemChainAlreadyLinked(chainId, counterpartOn[chainId]);

        // Effect
        counterpartOn[chainId] = counterpart;
        emit ItemChainLinked(chainId, counterpart);
    }

    /// @dev Sends a message to the counterpart. Its failure is final: it is never executed later, out of order.
    function _post(
        uint64 chainId,
        bytes memory payload,
        uint256 deadline,
        uint256 gasLimit
    ) internal returns (bytes32) {
        bytes[] memory attributes = new bytes[](deadline == 0 ? 2 : 3);
        attributes[0] = abi.encodeWithSignature("reclaimable(bool)", true);
        attributes[1] = abi.encodeWithSignature("gasLimit(uint256)", gasLimit);
        if (deadline != 0) attributes[2] = abi.encodeWithSignature("deadline(uint256)", deadline);
        bytes memory recipient = CompactAddress.format(chainId, _requireLinked(chainId));
        return GATEWAY.sendMessage{value: msg.value}(recipient, payload, attributes);
    }

    /// @dev Inbound transfer. A revert fails the message, so that its sender can reclaim.
    function _processMessage(
        address,
        bytes32 receiveId,
        bytes calldata sender,
        bytes calldata payload
    ) internal virtual override {
        // Check
        if (payload.length != TRANSFER_BYTES) revert ExchangePayloadMalformed(payload);
        (uint256 chainId, ) = CompactAddress.parse(sender);
        address to = address(bytes20(payload[20:]));
        (uint256 id, uint64 amount) = (uint256(bytes32(payload[40:])), uint64(bytes8(payload[72:])));

        // Effect
        _useRoom(uint64(chainId), id, amount);
        emit ItemReceived(receiveId, to, uint64(chainId), address(bytes20(payload)), id, amount);

        // Interaction
        _give(uint64(chainId), to, id, amount);
    }

    /// @dev The gateway's chain ids have 64 bits.
    function _isAuthorizedGateway(address gateway, bytes calldata sender) internal view override returns (bool) {
        (uint256 chainId, address account) = CompactAddress.parse(sender);
        return gateway == address(GATEWAY) && account == _requireLinked(uint64(chainId));
    }

    function _useRoom(uint64 chainId, uint256 id, uint64 amount) private {
        (InboundLimit.Limit storage limit, InboundLimit.Limit memory present) = _limit(chainId, id);
        uint256 available = InboundLimit.available(present) / PIECE;
        if (amount > available) revert ItemLimitExceeded(id, amount, available);
        limit.fill(present, amount * PIECE);
    }

    /// @dev Leaving pieces refill the limit, or one piece that goes back and forth could use it up for everybody.
    function _makeRoom(uint64 chainId, uint256 id, uint64 amount) private returns (uint64 room) {
        (InboundLimit.Limit storage limit, InboundLimit.Limit memory present) = _limit(chainId, id);
        uint256 capacity = present.capacity / PIECE;
        if (amount == 0 || amount > capacity) revert ItemAmountOutOfRange(amount, capacity);
        if (present.level == 0) return 0;
        uint96 refill = uint96(Math.min(present.level, amount * PIECE));
        room = uint64(Math.ceilDiv(refill, PIECE));
        present.level -= refill;
        limit.fill(present, 0);
    }

    function _limit(
        uint64 chainId,
        uint256 id
    ) private view returns (InboundLimit.Limit storage limit, InboundLimit.Limit memory present) {
        limit = _limits[chainId][id.itemOf()];
        if (limit.window != 0) return (limit, limit.atTime(block.timestamp));
        present.capacity = id.isUnique() ? FIRST_UNIQUE_CAPACITY : FIRST_STACKABLE_CAPACITY;
        (present.window, present.at) = (WINDOW_SECONDS, uint40(block.timestamp));
    }

    function _requireLinked(uint64 chainId) private view returns (address counterpart) {
        counterpart = counterpartOn[chainId];
        if (counterpart == address(0)) revert ItemChainNotLinked(chainId);
    }

    function _digest(address from, uint64 chainId, uint256 id, uint64 amount) private pure returns (bytes24) {
        return bytes24(keccak256(abi.encode(from, chainId, id, amount)));
    }
}
