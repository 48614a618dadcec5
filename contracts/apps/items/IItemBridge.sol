// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IOutbox} from "../../crosschain/IOutbox.sol";
import {Status} from "../../crosschain/types/QCP.sol";

/// @title Item bridge
/// @notice The interface that both ends of the bridge for game items share. On the home chain, where `GameAssets` is
/// deployed, `ItemLockbox` locks outgoing tokens and unlocks returning ones. On a remote chain, `BridgedItems` mints
/// and burns tokens with the same IDs. The contract at the other end is called the counterpart, and the two
/// communicate through the cross-chain gateway. If a transfer fails on the target chain, the sender recovers the
/// tokens with `reclaim`.
///
/// Incoming transfers are rate limited per source chain and item, which limits the loss from forged messages. See
/// `inboundLimit`.
/// @dev Token IDs are those of `GameAssets`, and amounts are whole units. Neither end can be paused, although the
/// gateway's lane between them can.
///
/// Source: COS paper 10.2.
interface IItemBridge {
    /// @notice Emitted when the counterpart on another chain is set. This happens once per chain.
    event ItemChainLinked(uint64 indexed chainId, address counterpart);
    /// @notice Emitted when tokens are locked or burned on this chain for a transfer to `to` on the chain `chainId`.
    /// @param sendId The gateway's ID of the outgoing message.
    event ItemSent(bytes32 indexed sendId, address indexed from, uint64 chainId, address to, uint256 id, uint64 amount);
    /// @notice Emitted when tokens that `from` sent from the chain `chainId` are minted or unlocked on this chain.
    /// @param receiveId The gateway's ID of the incoming message.
    event ItemReceived(
        bytes32 indexed receiveId,
        address indexed to,
        uint64 chainId,
        address from,
        uint256 id,
        uint64 amount
    );
    /// @notice Emitted when the tokens of a failed transfer are refunded to `to`.
    event ItemReclaimed(bytes32 indexed sendId, address indexed to, uint256 id, uint64 amount);
    /// @notice Emitted when an item's inbound limit for the chain `chainId` is raised.
    /// @param capacity The new limit, in units per day.
    event ItemLimitRaised(uint64 indexed chainId, uint256 indexed itemId, uint64 capacity);

    /// @notice The counterpart is the zero address, or `chainId` is the ID of this chain.
    error InvalidLink(uint64 chainId, address counterpart);
    /// @notice The chain already has a counterpart, which cannot be changed.
    error ItemChainAlreadyLinked(uint64 chainId, address counterpart);
    /// @notice No counterpart has been set for this chain.
    error ItemChainNotLinked(uint64 chainId);
    /// @notice The recipient is the zero address.
    error InvalidItemRecipient(address to);
    /// @notice The amount is zero or exceeds `max`, the capacity of the item's inbound limit on this chain. Split a
    /// large transfer into smaller ones.
    error ItemAmountOutOfRange(uint64 amount, uint256 max);
    /// @notice The item's inbound limit has only `available` units left. If an incoming transfer fails with this
    /// error, reclaim it on its source chain. If `reclaim` fails with it, try again after the limit has refilled.
    error ItemLimitExceeded(uint256 id, uint64 amount, uint256 available);
    /// @notice The new capacity is not higher than the current one. A limit can only be raised.
    error ItemLimitNotHigher(uint64 capacity, uint256 present);
    /// @notice The incoming message does not have the 80-byte length of a bridge transfer.
    error ExchangePayloadMalformed(bytes payload);
    /// @notice No stored transfer matches the arguments. They differ from the `ItemSent` event, or the transfer has
    /// already been reclaimed.
    error NothingToReclaim(bytes32 sendId);
    /// @notice The gateway does not report the message as `FailedFinal`. It was delivered successfully, or its
    /// failure has not been acknowledged on this chain yet.
    error NotReclaimable(bytes32 sendId, Status status);
    /// @notice Only the original sender can redirect a refund to another account.
    error NotItemSender(address caller, address from);

    /// @notice Sends the caller's tokens to `to` on another chain. The tokens are locked or burned here, and the
    /// counterpart mints or unlocks them. If that fails, `reclaim` refunds them. `msg.value` must equal the quote
    /// from `fee`, and is not refunded. Anyone can call this.
    /// @dev On the home chain, the caller must first approve the lockbox in `GameAssets`. Soulbound items, equipped
    /// units and characters that wear equipment cannot be sent.
    ///
    /// Reverts with `InvalidItemRecipient` if `to` is the zero address, with `ItemAmountOutOfRange` if `amount` is
    /// not allowed, and with `ItemChainNotLinked` if the target chain has no counterpart.
    /// @param chainId The ID of the target chain.
    /// @param to The recipient on the target chain. If it is a contract, it must accept ERC-1155 tokens.
    /// @param amount Number of units, from 1 to the capacity of the item's inbound limit on this chain. The maximum
    /// ensures that the same amount can return in a single transfer.
    /// @param deadline Unix timestamp after which delivery fails, or 0 for no deadline.
    /// @param gasLimit Gas for the delivery on the target chain, including the recipient's ERC-1155 hook. Values
    /// below 250,000 are raised to 250,000.
    /// @return sendId The gateway's ID of the message.
    function send(
        uint64 chainId,
        address to,
        uint256 id,
        uint64 amount,
        uint256 deadline,
        uint256 gasLimit
    ) external payable returns (bytes32 sendId);

    /// @notice Refunds the tokens of a transfer that has permanently failed. Anyone can call this, once per transfer,
    /// but only the sender can choose another `receiver`. Pass the `sendId`, `from`, `chainId`, `id` and `amount` of
    /// the transfer's `ItemSent` event.
    /// @dev Reverts with `NothingToReclaim` if the arguments match no stored transfer, and with `NotReclaimable`
    /// unless the gateway reports the message as `FailedFinal`.
    ///
    /// If the original `send` refilled part of the item's inbound limit, the refund uses up that part again. If
    /// incoming transfers have consumed it in the meantime, the call reverts with `ItemLimitExceeded` until the limit
    /// has refilled enough.
    /// @param receiver The account that receives the refund. Only `from` can choose an account other than `from`. For
    /// any other caller, that reverts with `NotItemSender`.
    function reclaim(
        bytes32 sendId,
        address from,
        uint64 chainId,
        uint256 id,
        uint64 amount,
        address receiver
    ) external;

    /// @notice Raises the number of units of an item that can arrive from a linked chain per day. Requires the
    /// `LANE_ADMIN` role.
    /// @dev Reverts with `ItemChainNotLinked` for an unlinked chain, and with `ItemLimitNotHigher` unless the
    /// capacity increases. Limits cannot be lowered, because that could prevent holders from bringing their tokens
    /// back.
    /// @param id The item ID, or the ID of any of the item's tokens.
    /// @param capacity The new limit, in units per day.
    function raiseLimit(uint64 chainId, uint256 id, uint64 capacity) external;

    /// @notice Returns the current fee for a `send` with this target chain and gas limit, in wei of the native token.
    function fee(uint64 chainId, uint256 gasLimit) external view returns (uint256);

    /// @notice Returns the rate limit for transfers of an item that arrive from the chain `chainId`. All tokens of a
    /// unique item share one limit.
    /// @dev Incoming transfers use up the limit. It refills at a constant rate of `capacity` per day, and also by the
    /// amount of each transfer sent to that chain. The initial capacity is 1,000 units for a stackable item and 20
    /// for a unique item.
    /// @param id The item ID, or the ID of any of the item's tokens.
    /// @return capacity The limit when it is fully refilled, in units.
    /// @return available Number of units that can arrive right now.
    function inboundLimit(uint64 chainId, uint256 id) external view returns (uint256 capacity, uint256 available);

    /// @notice Returns the bridge contract on another chain, or the zero address if that chain is not linked.
    function counterpartOn(uint64 chainId) external view returns (address);

    /// @notice Returns true if a transfer with these details was sent from this contract and has not been reclaimed.
    /// Successful transfers stay in storage, so a true result does not mean that the transfer can be reclaimed.
    function isRecorded(
        bytes32 sendId,
        address from,
        uint64 chainId,
        uint256 id,
        uint64 amount
    ) external view returns (bool);

    // solhint-disable func-name-mixedcase
    /// @notice Returns the cross-chain gateway. The bridge sends and accepts messages only through this contract.
    function GATEWAY() external view returns (IOutbox);
}
