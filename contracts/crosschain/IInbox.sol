// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Header} from "./types/QCP.sol";

/// @title Inbox
/// @notice The receiving side of a gateway. Validators sign a lane header, which commits to all messages that the
/// source gateway has sent to this chain. Any account, called the deliverer, can submit that header with a batch of
/// messages. The inbox verifies them and calls `receiveMessage` (ERC-7786) on each recipient, in order.
///
/// The outcome of each batch is recorded as an acknowledgment (a "result" in identifiers), which a delivery in the
/// opposite direction relays to the source chain.
interface IInbox {
    /// @notice Emitted when the messages with the sequence numbers `first` to `last`, inclusive, have been attempted.
    /// @param failures Bitmap in which bit `i` is set if message `first + i` failed or had expired.
    /// @param payout The account on the source chain that earns the fees of these messages.
    event BatchDelivered(uint64 indexed sourceChainId, uint64 first, uint64 last, uint256 failures, address payout);
    /// @notice Emitted when a message that failed earlier is executed successfully by `retry`.
    event MessageRetried(bytes32 indexed receiveId);

    /// @notice The delivery contains no new message and no new acknowledgment.
    error NothingToDeliver();
    /// @notice The delivery contains more than `MAX_BATCH` messages.
    error BatchTooLarge(uint256 messages, uint256 max);
    /// @notice The lane header covers messages only up to `toSeq`, but the delivery continues to `last`. Use a newer
    /// header.
    error StaleHeader(uint64 toSeq, uint64 last);
    /// @notice The delivery skips a message, or its sequence numbers are not consecutive.
    error MessageOutOfOrder(uint64 seq, uint64 expected);
    /// @notice The message is shorter than the fixed fields that precede its payload.
    error MessageMalformed(bytes message);
    /// @notice The messages do not reproduce the hash chain head in the signed lane header.
    error AccumulatorMismatch(bytes32 acc, bytes32 expected);
    /// @notice Too little gas is left to give message `seq` its full gas limit. Nothing was delivered. Send the
    /// transaction again with more gas.
    error InsufficientGas(uint64 seq, uint256 available, uint256 required);
    /// @notice No failed message with these bytes is awaiting a retry. It may be undelivered, already executed, or
    /// reclaimable.
    error NotRetriable(uint64 sourceChainId, uint64 seq);
    /// @notice The message cannot be retried because its deadline has passed.
    error MessageExpired(uint64 seq, uint40 deadline);
    /// @notice The message failed again. It can still be retried.
    error RetryFailed(uint64 seq);

    /// @notice Verifies a lane header signed by a quorum of validators, records the acknowledgments in the delivery,
    /// and executes its messages in order. Anyone can call this.
    ///
    /// Messages that were already delivered are skipped, and the acknowledgment for the rest credits this delivery's
    /// payout account. A message that fails or has expired is recorded as failed and does not block later messages.
    /// @dev A message fails if its recipient reverts, exceeds the message's gas limit, or returns anything other than
    /// the ERC-7786 selector. To reject a message, a recipient must revert. If it only returns a wrong value, its state
    /// changes persist although the source chain sees a failure.
    ///
    /// Reverts with `NothingToDeliver` if nothing is new, `LanePaused` during a pause, `InsufficientGas` if a message
    /// cannot be given its gas limit, and the errors of `IQuorum` if the signatures are invalid.
    /// @param delivery The packed delivery. `libraries/DeliveryCodec.sol` defines the format, and
    /// `protocol/crosschain/delivery.ts` encodes it.
    function deliver(bytes calldata delivery) external;

    /// @notice Executes a failed message again and forwards all remaining gas to its recipient. Reclaimable messages
    /// cannot be retried. Anyone can call this.
    /// @dev Reverts with `NotRetriable` if no such message is waiting, `MessageExpired` after its deadline, and
    /// `RetryFailed` if it fails again. A retry earns no fee and is not reported to the source chain.
    /// @param message The packed message, exactly as it was delivered.
    function retry(uint64 sourceChainId, bytes calldata message) external;

    /// @notice Returns the hash of a failed message that is stored for `retry`, or zero if there is none.
    function retriable(uint64 sourceChainId, uint64 seq) external view returns (bytes32 leaf);

    /// @notice Returns the hash chain head over the acknowledgments as it was after the batch that contained message
    /// `index * 256`. Returns zero if that message has not been delivered.
    function resultCheckpoint(uint64 sourceChainId, uint64 index) external view returns (bytes32);

    /// @notice Returns the EIP-712 digest that validators sign for a lane header addressed to this gateway.
    function headerDigest(Header calldata header) external view returns (bytes32);
}
