// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC7786GatewaySource} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {IPayouts} from "../token/IPayouts.sol";
import {Status} from "./types/QCP.sol";

/// @title Outbox
/// @notice The sending side of a gateway, which implements the ERC-7786 source gateway. `sendMessage` appends a message
/// to the lane for its target chain, a first-in, first-out queue. The message is pending until an acknowledgment (a
/// "result" in identifiers) is relayed back from the target chain.
///
/// `sendMessage` accepts these attributes, each ABI-encoded with its selector and given at most once:
/// - `gasLimit(uint256)`: the gas that the recipient is called with. The default is 200,000, and the maximum is the
///   lane's `maxGas`. The target gateway raises a lower value to its `minGas` (see `IGateway.setMinGas`).
/// - `deadline(uint256)`: the Unix time after which the message fails without being executed. The default, 0, means no
///   deadline.
/// - `reclaimable(bool)`: if true, a failed message can never be retried, so the sender can safely refund whatever the
///   message was transferring. The default is false.
/// @dev `msg.value` must equal the fee that `quote` returns. There are no refunds, so sending never calls back into the
/// sender. The account that delivers the message earns the fee whether the message succeeds, fails or expires. The fee
/// is credited when the acknowledgment arrives and is collected with `withdraw`, which cannot be called from within a
/// delivery.
interface IOutbox is IERC7786GatewaySource, IPayouts {
    /// @notice Emitted when the acknowledgment for the sent messages `first` to `last`, inclusive, is recorded.
    /// @param failures Bitmap in which bit `i` is set if message `first + i` failed or had expired.
    /// @param payout The account that the deliverer specified to receive the fees.
    event ResultRecorded(uint64 indexed targetChainId, uint64 first, uint64 last, uint256 failures, address payout);

    /// @notice Emitted when `amount` wei is added to a message's delivery fee, by `sendMessage` or `topUp`.
    event MessageFunded(bytes32 indexed sendId, uint256 amount);
    /// @notice Emitted when `amount` wei in fees is credited for the messages in the preceding `ResultRecorded` event.
    event FeesCredited(address indexed payee, uint256 amount);

    /// @notice This gateway has no lane to or from the chain.
    error UnknownLane(uint256 chainId);
    /// @notice The lane pair to this chain is paused.
    error LanePaused(uint64 chainId);
    /// @notice `msg.value` is not exactly the fee that `quote` returns. A message cannot transfer the native token.
    error WrongFee(uint256 value, uint256 fee);
    /// @notice `msg.value` is zero or not a multiple of `unit` wei.
    error InvalidTopUp(uint256 value, uint256 unit);
    /// @notice The message is unknown or already acknowledged, so its fee cannot be raised.
    error NotPending(bytes32 sendId, Status status);
    /// @notice The recipient is not the ERC-7930 address of a non-zero EVM account, or has trailing bytes.
    error InvalidRecipient(bytes recipient);
    /// @notice The attribute has the wrong length, or its boolean value is neither 0 nor 1.
    error InvalidAttribute(bytes attribute);
    /// @notice The same attribute was given more than once.
    error DuplicateAttribute(bytes4 selector);
    /// @notice The deadline is not in the future, or does not fit in 40 bits.
    error DeadlineOutOfRange(uint256 deadline, uint256 earliest);
    /// @notice A message's gas limit exceeds the lane's `maxGas`, or a new `minGas` exceeds its upper bound.
    error GasLimitTooHigh(uint256 gasLimit, uint256 maxGas);
    /// @notice The payload is longer than the lane's `maxBytes`.
    error PayloadTooLong(uint256 length, uint256 maxBytes);
    /// @notice The lane has `MAX_IN_FLIGHT` unacknowledged messages, which is all that one delivery can prove. Send
    /// again after some have been acknowledged.
    error LaneFull(uint64 chainId, uint64 inFlight);
    /// @notice The lane header acknowledges a message that this gateway has not sent.
    error AckAhead(uint64 ackSeq, uint64 outSeq);
    /// @notice An acknowledgment does not start at `expectedFirst`, covers no messages or more than 256, or extends
    /// beyond the lane header's `ackSeq`.
    error ResultOutOfOrder(uint64 first, uint64 last, uint64 expectedFirst);
    /// @notice An acknowledgment's failure bitmap has a bit set beyond the messages that it covers.
    error FailureOutOfRange(uint256 failures, uint256 messages);
    /// @notice The acknowledgments do not reproduce the hash chain head in the signed lane header.
    error ResultMismatch(bytes32 resAcc, bytes32 expected);

    /// @notice Adds `msg.value` to the delivery fee of a pending message. Anyone can call this, and the payment is
    /// never refunded. If the message has been delivered but not yet acknowledged, its deliverer still earns the added
    /// amount.
    /// @dev Reverts with `NotPending` unless the message is pending, and with `InvalidTopUp` unless `msg.value` is a
    /// positive multiple of 10^6 wei.
    function topUp(bytes32 sendId) external payable;

    /// @notice Returns the fee in wei that `sendMessage` currently requires for a message.
    /// @dev Reverts with `UnknownLane` if there is no lane to the chain, and with `PayloadTooLong` or `GasLimitTooHigh`
    /// if the message exceeds the lane's limits.
    /// @param chainId ID of the target chain.
    /// @param payloadBytes Length of the payload.
    /// @param gasLimit The message's gas limit. Pass 200,000 for a message without a `gasLimit` attribute.
    function quote(uint64 chainId, uint256 payloadBytes, uint256 gasLimit) external view returns (uint256 fee);

    /// @notice Returns the fee in wei, including top-ups, that the deliverer of a message earns regardless of its
    /// outcome. Returns 0 if this gateway did not send the message.
    function feeOf(bytes32 sendId) external view returns (uint256 fee);

    /// @notice Returns the status of a message, or `Unknown` if this gateway did not send it. It also works while the
    /// lane is paused.
    function statusOf(bytes32 sendId) external view returns (Status);

    /// @notice Returns the hash chain head over the messages sent to a chain as it was after message `index * 256`.
    /// Returns zero if that message has not been sent.
    function checkpoint(uint64 chainId, uint64 index) external view returns (bytes32);
}
