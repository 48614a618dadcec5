// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IOutbox} from "../crosschain/IOutbox.sol";
import {Status} from "../crosschain/types/QCP.sol";

/// @title One end of the bridge for items (COS 10.2)
/// @notice `ItemLockbox` locks what leaves the home chain, and unlocks what returns. `BridgedItems` mints and burns the
/// same ids on another chain. Ids are those of `GameAssets`; amounts count pieces. Neither end can be paused.
interface IItemBridge {
    event ItemChainLinked(uint64 indexed chainId, address counterpart);
    /// @dev The pieces were locked or burned here, for `to` on the chain `chainId`.
    event ItemSent(bytes32 indexed sendId, address indexed from, uint64 chainId, address to, uint256 id, uint64 amount);
    /// @dev The pieces that `from` sent on the chain `chainId` are minted or unlocked here.
    event ItemReceived(
        bytes32 indexed receiveId,
        address indexed to,
        uint64 chainId,
        address from,
        uint256 id,
        uint64 amount
    );
    event ItemReclaimed(bytes32 indexed sendId, address indexed to, uint256 id, uint64 amount);
    event ItemLimitRaised(uint64 indexed chainId, uint256 indexed itemId, uint64 capacity);

    error InvalidLink(uint64 chainId, address counterpart);
    error ItemChainAlreadyLinked(uint64 chainId, address counterpart);
    error ItemChainNotLinked(uint64 chainId);
    error InvalidItemRecipient(address to);
    error ItemAmountOutOfRange(uint64 amount, uint256 max);
    /// @dev An arrival fails here, and can be reclaimed on its source chain. A reclaim can be repeated later.
    error ItemLimitExceeded(uint256 id, uint64 amount, uint256 available);
    error ItemLimitNotHigher(uint64 capacity, uint256 present);
    error ExchangePayloadMalformed(bytes payload);
    error NothingToReclaim(bytes32 sendId);
    error NotReclaimable(bytes32 sendId, Status status);
    error NotItemSender(address caller, address from);

    /// @notice Locks or burns pieces of the caller; the counterpart releases them to `to`. If that fails, `reclaim`
    /// returns them. The value of the call must be `fee`, which is not refunded. At home the caller has approved the
    /// lockbox, and `GameAssets` refuses bound items, worn equipment and dressed characters.
    /// @param to Not zero (InvalidItemRecipient). A contract must accept ERC-1155.
    /// @param amount From 1 to the capacity of the item's limit here, so that it can return at once (ItemAmountOutOfRange).
    /// @param deadline Unix seconds after which a delivery fails; 0: never.
    /// @param gasLimit Gas for the release, with the receiver's hook. Less than 250,000 counts as 250,000.
    /// @return sendId The gateway's id of the message.
    function send(
        uint64 chainId,
        address to,
        uint256 id,
        uint64 amount,
        uint256 deadline,
        uint256 gasLimit
    ) external payable returns (bytes32 sendId);

    /// @notice Returns the pieces of a finally failed transfer (NotReclaimable), once. The first five arguments repeat
    /// its `ItemSent` (NothingToReclaim). If the send has refilled the item's limit and arrivals have used that, it waits
    /// until the limit has as much room again (ItemLimitExceeded).
    /// @param receiver Anyone may name `from`; only `from` may name another account (NotItemSender).
    function reclaim(
        bytes32 sendId,
        address from,
        uint64 chainId,
        uint256 id,
        uint64 amount,
        address receiver
    ) external;

    /// @notice Raises the pieces of an item that a linked chain may release here in a day. Restricted. A limit never
    /// falls (ItemLimitNotHigher): that would close the way out.
    /// @param id The item, or any of its pieces.
    function raiseLimit(uint64 chainId, uint256 id, uint64 capacity) external;

    /// @notice Current fee of `send`, in wei.
    function fee(uint64 chainId, uint256 gasLimit) external view returns (uint256);

    /// @notice Pieces of an item that a chain may release here in a day, and right now. All pieces of a unique item
    /// share one limit. It refills evenly, and by the pieces that leave for that chain.
    function inboundLimit(uint64 chainId, uint256 id) external view returns (uint256 capacity, uint256 available);

    /// @notice The other end on a chain; zero if that chain is not linked.
    function counterpartOn(uint64 chainId) external view returns (address);

    /// @notice True if this transfer was sent here, and not reclaimed. A successful transfer stays recorded.
    function isRecorded(
        bytes32 sendId,
        address from,
        uint64 chainId,
        uint256 id,
        uint64 amount
    ) external view returns (bool);

    // solhint-disable func-name-mixedcase
    /// @notice The only gateway through which messages are sent and received.
    function GATEWAY() external view returns (IOutbox);
}
