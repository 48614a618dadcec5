// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice A lane header: the state of a source gateway's lane pair at the end of a finalized block. Validators sign
/// it, and the target gateway verifies messages and acknowledgments against it.
/// @param source Chain ID of the source gateway.
/// @param sourceBlock Number of that block, which is a multiple of the lane's header interval (`headerInterval`).
/// @param epoch The source gateway's current epoch at that block. Its signers must sign the header.
/// @param toSeq Sequence number of the last message sent to the target chain.
/// @param acc Head of the hash chain over all messages up to `toSeq`.
/// @param ackSeq Sequence number of the last message from the target chain that the source gateway has delivered.
/// @param resAcc Head of the hash chain over the source gateway's acknowledgments up to `ackSeq`.
struct Header {
    uint64 source;
    uint64 sourceBlock;
    uint64 epoch;
    uint64 toSeq;
    bytes32 acc;
    uint64 ackSeq;
    bytes32 resAcc;
}

/// @notice A new epoch, whose signer set replaces the current one.
/// @param epoch The new epoch's number, which must be greater than the current one.
/// @param validUntil Expiry in Unix seconds, at most 7 days in the future.
/// @param signers Addresses of the signing keys. They must be non-zero and in strictly ascending order.
struct Rotation {
    uint64 epoch;
    uint64 validUntil;
    address[] signers;
}

/// @notice All fields of a message except its payload.
/// @param seq The message's sequence number in its lane, starting at 1.
/// @param sender The account that sent the message on the source chain.
/// @param recipient The contract that is called on the target chain.
/// @param gasLimit The exact gas that the recipient is called with.
/// @param deadline Unix time after which the message fails without being executed, or 0 for no deadline.
/// @param reclaimable True if the message can never be retried after a failure.
struct Envelope {
    uint64 seq;
    address sender;
    address recipient;
    uint32 gasLimit;
    uint40 deadline;
    bool reclaimable;
}

/// @notice The prices of a lane, in units of 10^6 wei (1 mwei) of the source chain's native token. A message costs
/// `base + perGas * gasLimit + perByte * payload length`.
struct LaneFees {
    uint48 base;
    uint32 perGas;
    uint32 perByte;
}

/// @notice The status of a message, as recorded on its source chain.
/// - `Unknown`: this gateway did not send the message.
/// - `Pending`: the message was sent, and no acknowledgment has arrived yet.
/// - `Succeeded`: the message was executed on the target chain.
/// - `Failed`: the first attempt failed. Anyone can retry the message on the target chain until its deadline. A
///   successful retry does not change this status.
/// - `FailedFinal`: the message failed and can never be executed. Its sender can refund, once, whatever the message was
///   transferring.
enum Status {
    Unknown,
    Pending,
    Succeeded,
    Failed,
    FailedFinal
}
