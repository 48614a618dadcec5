// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {ERC7786Recipient} from "@openzeppelin/contracts/crosschain/ERC7786Recipient.sol";
import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IOutbox} from "../../crosschain/IOutbox.sol";
import {CompactAddress} from "../../crosschain/libraries/CompactAddress.sol";
import {Status} from "../../crosschain/types/QCP.sol";
import {AssetId} from "../../game/libraries/AssetId.sol";
import {InboundLimit} from "../../qsc/libraries/InboundLimit.sol";
import {IItemBridge} from "./IItemBridge.sol";

/// @title ItemBridge
/// @notice The logic that both ends of the item bridge share: sending and receiving messages, storing outgoing
/// transfers for refunds, and rate limiting. See `IItemBridge`.
/// @dev The inheriting contract moves the tokens by implementing `_take` and `_give`.
abstract contract ItemBridge is IItemBridge, AccessManaged, ERC7786Recipient {
    using AssetId for uint256;
    using InboundLimit for InboundLimit.Limit;

    /// @dev An outgoing transfer, stored for a possible refund and packed into one storage slot. `digest` is a
    /// truncated hash of its sender, target chain, token ID and amount. `room` is the number of token units by which
    /// sending it refilled the inbound rate limit. `reclaim` consumes that number again.
    struct Transfer {
        bytes24 digest;
        uint64 room;
    }

    /// @dev Length of a transfer payload, which is
    /// `abi.encodePacked(address from, address to, uint256 id, uint64 amount)`.
    uint256 internal constant TRANSFER_BYTES = 80;
    /// @dev Minimum gas limit of a message. Even a delivery that writes only new storage slots leaves more than half
    /// of this for the recipient's ERC-1155 hook.
    uint256 internal constant MIN_MESSAGE_GAS = 250_000;
    uint24 private constant WINDOW_SECONDS = 1 days;
    /// @dev Scale factor of the rate limits, which store token amounts multiplied by this value. It equals the window
    /// length, so each second refills a whole number and frequent transfers lose nothing to rounding.
    uint96 private constant ITEM_UNIT = WINDOW_SECONDS;
    /// @dev The initial capacities of the inbound rate limits, already scaled by `ITEM_UNIT`: 20 units of a unique item
    /// and 1,000 of a stackable item. They use the literal `1 days` because a product with `ITEM_UNIT` would be
    /// computed at run time on every send.
    uint96 private constant FIRST_UNIQUE_CAPACITY = 20 * 1 days;
    uint96 private constant FIRST_STACKABLE_CAPACITY = 1_000 * 1 days;

    /// @inheritdoc IItemBridge
    IOutbox public immutable GATEWAY;

    /// @inheritdoc IItemBridge
    mapping(uint64 chainId => address) public counterpartOn;
    mapping(bytes32 sendId => Transfer) private _transfers;
    mapping(uint64 chainId => mapping(uint256 itemId => InboundLimit.Limit)) private _limits;

    /// @param manager The `AccessManager` that controls the restricted functions.
    /// @param gateway The cross-chain gateway on this chain.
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

        // Interaction: neither call runs untrusted code. The transfer is stored afterwards because the gateway
        // assigns its ID.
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

        // Effect: undo the refill that the send added to the inbound limit. Otherwise forged failure acknowledgments
        // could be used to bypass the limit.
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
        if (capacity * ITEM_UNIT <= present.capacity) revert ItemLimitNotHigher(capacity, present.capacity / ITEM_UNIT);

        // Effect
        limit.set(present, capacity * ITEM_UNIT, WINDOW_SECONDS);
        emit ItemLimitRaised(chainId, id.itemOf(), capacity);
    }

    /// @inheritdoc IItemBridge
    function fee(uint64 chainId, uint256 gasLimit) external view returns (uint256) {
        return GATEWAY.quote(chainId, TRANSFER_BYTES, Math.max(gasLimit, MIN_MESSAGE_GAS));
    }

    /// @inheritdoc IItemBridge
    function inboundLimit(uint64 chainId, uint256 id) external view returns (uint256 capacity, uint256 available) {
        (, InboundLimit.Limit memory present) = _limit(chainId, id);
        return (present.capacity / ITEM_UNIT, InboundLimit.available(present) / ITEM_UNIT);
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

    /// @dev Locks or burns the caller's tokens for a transfer to `chainId`.
    function _take(uint64 chainId, uint256 id, uint64 amount) internal virtual;

    /// @dev Unlocks or mints tokens that arrived from `chainId`, or that are refunded after a failed transfer to it.
    /// Implementations must call the recipient's ERC-1155 hook last.
    function _give(uint64 chainId, address to, uint256 id, uint64 amount) internal virtual;

    function _link(uint64 chainId, address counterpart) internal {
        // Check
        if (counterpart == address(0) || chainId == block.chainid) revert InvalidLink(chainId, counterpart);
        if (counterpartOn[chainId] != address(0)) revert ItemChainAlreadyLinked(chainId, counterpartOn[chainId]);

        // Effect
        counterpartOn[chainId] = counterpart;
        emit ItemChainLinked(chainId, counterpart);
    }

    /// @dev Sends a message to the bridge contract on `chainId` and forwards `msg.value` as the gateway's fee. The
    /// message is marked as reclaimable, so a failed delivery is final and cannot be retried later, out of order.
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

    /// @dev Handles an incoming transfer. A revert marks the message as failed, which lets the sender reclaim the
    /// tokens on the source chain.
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

    /// @dev Accepts only messages that `GATEWAY` delivers from the counterpart on a linked chain. The cast is safe
    /// because the gateway's chain IDs have 64 bits.
    function _isAuthorizedGateway(address gateway, bytes calldata sender) internal view override returns (bool) {
        (uint256 chainId, address account) = CompactAddress.parse(sender);
        return gateway == address(GATEWAY) && account == _requireLinked(uint64(chainId));
    }

    function _useRoom(uint64 chainId, uint256 id, uint64 amount) private {
        (InboundLimit.Limit storage limit, InboundLimit.Limit memory present) = _limit(chainId, id);
        uint256 available = InboundLimit.available(present) / ITEM_UNIT;
        if (amount > available) revert ItemLimitExceeded(id, amount, available);
        limit.fill(present, amount * ITEM_UNIT);
    }

    /// @dev Validates an outgoing amount and refills the inbound limit by up to that amount. Without the refill, an
    /// attacker could exhaust the limit for everyone by sending one token back and forth.
    /// @return room The number of units refilled, rounded up.
    function _makeRoom(uint64 chainId, uint256 id, uint64 amount) private returns (uint64 room) {
        (InboundLimit.Limit storage limit, InboundLimit.Limit memory present) = _limit(chainId, id);
        uint256 capacity = present.capacity / ITEM_UNIT;
        if (amount == 0 || amount > capacity) revert ItemAmountOutOfRange(amount, capacity);
        if (present.level == 0) return 0;
        uint96 refill = uint96(Math.min(present.level, amount * ITEM_UNIT));
        room = uint64(Math.ceilDiv(refill, ITEM_UNIT));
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
