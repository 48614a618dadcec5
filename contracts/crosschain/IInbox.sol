// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Header} from "./types/QCP.sol";

/// @title Inbox: delivers batches of messages whose header a quorum signed
interface IInbox {
    /// @dev Messages `first … last` were attempted; bit `i` of `failures`: message `first + i` failed or had expired.
    /// `payout`: the deliverer's account on the source chain, which earns the fees.
    event BatchDelivered(uint64 indexed sourceChainId, uint64 first, uint64 last, uint256 failures, address payout);
    /// @dev A message that had failed before was executed.
    event MessageRetried(bytes32 indexed receiveId);

    /// @dev The delivery has no messages or results, or only known ones.
    error NothingToDeliver();
    error BatchTooLarge(uint256 messages, uint256 max);
    /// @dev The header ends before the delivery's last message.
    error StaleHeader(uint64 toSeq, uint64 last);
    error MessageOutOfOrder(uint64 seq, uint64 expected);
    error MessageMalformed(bytes message);
    error AccumulatorMismatch(bytes32 acc, bytes32 expected);
    /// @dev The transaction must carry more gas; nothing was delivered.
    error InsufficientGas(uint64 seq, uint256 available, uint256 required);
    error NotRetriable(uint64 sourceChainId, uint64 seq);
    error MessageExpired(uint64 seq, uint40 deadline);
    error RetryFailed(uint64 seq);

    /// @notice Verifies a header signed by a quorum, replays its results and executes its messages in order. Anyone may
    /// call. Messages delivered earlier are skipped, and the result of the rest names this call's deliverer. A message
    /// that fails or has expired is recorded and does not stop the next ones. A message fails if its recipient reverts,
    /// runs out of the message's gas, or returns anything but the ERC-7786 selector. A recipient that wants to refuse a
    /// message must revert: otherwise its effects stay although the source sees a failure.
    /// @param delivery Packed bytes, defined in `libraries/DeliveryCodec.sol` and `protocol/crosschain/delivery.ts`.
    function deliver(bytes calldata delivery) external;

    /// @notice Executes a message that failed and is not reclaimable, with all gas that the caller gives. Anyone may
    /// call; reverts if the message fails again.
    /// @param message The message's packed bytes.
    function retry(uint64 sourceChainId, bytes calldata message) external;

    /// @notice Leaf of a received message that can be retried; zero if there is none.
    function retriable(uint64 sourceChainId, uint64 seq) external view returns (bytes32 leaf);

    /// @notice Accumulator of the results after the first batch that reached message `index * 256`; zero if none has
    /// yet.
    function resultCheckpoint(uint64 sourceChainId, uint64 index) external view returns (bytes32);

    /// @notice EIP-712 digest of a header for this gateway.
    function headerDigest(Header calldata header) external view returns (bytes32);
}
