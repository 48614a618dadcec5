// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IERC7786GatewaySource} from "@openzeppelin/contracts/interfaces/draft-IERC7786.sol";
import {IPayouts} from "../token/IPayouts.sol";
import {Status} from "./types/QCP.sol";

/// @title Outbox: an ERC-7786 source gateway with one FIFO queue per lane
/// @notice Attributes of `sendMessage`, ABI-encoded with their selector, each at most once:
/// - `gasLimit(uint256)`: gas for the recipient, exactly; default 200,000; at most the lane's `maxGas`
/// - `deadline(uint256)`: Unix seconds after which the message fails without execution; default 0: never
/// - `reclaimable(bool)`: a failure is final, so the sender may take back the value that the message moved; default
/// false
/// The value of a call must equal `quote`, the message's fee. Nothing is refunded, so a send never calls the sender.
/// The fee goes to the message's deliverer, whether the message succeeds, fails or expires; its result credits it
/// as a payout, which cannot be withdrawn while this gateway delivers.
interface IOutbox is IERC7786GatewaySource, IPayouts {
    /// @dev One result record of the target was replayed.
    event ResultRecorded(uint64 indexed targetChainId, uint64 first, uint64 last, uint256 failures, address payout);

    /// @dev The fee that the message's deliverer earns rose by `amount` wei, by the send or by a top-up.
    event MessageFunded(bytes32 indexed sendId, uint256 amount);
    /// @dev `amount` wei for the messages of the preceding `ResultRecorded`.
    event FeesCredited(address indexed payee, uint256 amount);

    error UnknownLane(uint256 chainId);
    error LanePaused(uint64 chainId);
    /// @dev The value of a call must be the fee exactly: a message carries no native coin.
    error WrongFee(uint256 value, uint256 fee);
    /// @dev The value is zero or not a multiple of the unit.
    error InvalidTopUp(uint256 value, uint256 unit);
    error NotPending(bytes32 sendId, Status status);
    /// @dev Not an ERC-7930 address of an EVM account, or followed by more bytes.
    error InvalidRecipient(bytes recipient);
    error InvalidAttribute(bytes attribute);
    error DuplicateAttribute(bytes4 selector);
    error DeadlineOutOfRange(uint256 deadline, uint256 earliest);
    error GasLimitTooHigh(uint256 gasLimit, uint256 maxGas);
    error PayloadTooLong(uint256 length, uint256 maxBytes);
    /// @dev The lane holds as many unacknowledged messages as one delivery can cover; send again once some have
    /// results.
    error LaneFull(uint64 chainId, uint64 inFlight);
    error AckAhead(uint64 ackSeq, uint64 outSeq);
    error ResultOutOfOrder(uint64 first, uint64 last, uint64 expectedFirst);
    error FailureOutOfRange(uint256 failures, uint256 messages);
    error ResultMismatch(bytes32 resAcc, bytes32 expected);

    /// @notice Raises the fee of a pending message by a multiple of 10^6 wei. Anyone may pay; nothing is refunded. If
    /// the message is already delivered and only its result is missing, its deliverer earns the top-up.
    function topUp(bytes32 sendId) external payable;

    /// @notice Price in wei of a message with this payload and gas limit (default 200,000). Reverts with UnknownLane.
    function quote(uint64 chainId, uint256 payloadBytes, uint256 gasLimit) external view returns (uint256 fee);

    /// @notice Wei that the deliverer of a message earns, whatever its outcome; 0 if the message was never sent.
    function feeOf(bytes32 sendId) external view returns (uint256 fee);

    /// @notice Status of a message sent by this gateway; Unknown for any other id. Works during a pause.
    function statusOf(bytes32 sendId) external view returns (Status);

    /// @notice Accumulator of the outbox after message `index * 256`; zero if there is no such message yet.
    function checkpoint(uint64 chainId, uint64 index) external view returns (bytes32);
}
