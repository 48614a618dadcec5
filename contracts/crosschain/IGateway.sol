// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRegistryBound} from "../validators/IRegistryBound.sol";
import {IInbox} from "./IInbox.sol";
import {IOutbox} from "./IOutbox.sol";
import {IQuorum} from "./IQuorum.sol";
import {LaneFees} from "./types/QCP.sol";

/// @notice The state and limits of the lane pair between this gateway and one other chain.
/// @dev The fields are:
/// - `remoteGateway`: the gateway on the other chain.
/// - `outSeq` and `outAcc`: the sequence number of the last message sent, and the hash chain head over all sent
///   messages.
/// - `ackSeq` and `ackAcc`: the last sent message that has been acknowledged, and the hash chain head over the
///   acknowledgments received.
/// - `inSeq` and `resAcc`: the last incoming message delivered here, and the hash chain head over the acknowledgments
///   created here.
/// - `headerInterval`, `maxGas` and `maxBytes`: see `LaneLimits`.
/// - `paused`: true while sending, delivery and retries are paused.
/// - `minGas`: the minimum gas for the recipient of an incoming message. See `IGateway.setMinGas`.
struct LaneView {
    address remoteGateway;
    uint64 outSeq;
    bytes32 outAcc;
    uint64 ackSeq;
    bytes32 ackAcc;
    uint64 inSeq;
    bytes32 resAcc;
    uint16 headerInterval;
    uint32 maxGas;
    uint24 maxBytes;
    bool paused;
    uint32 minGas;
}

/// @notice Limits of an outgoing lane. A change does not affect messages that were already sent.
/// @param headerInterval The header interval in blocks, at least 1. Validators sign lane headers only for block numbers that
/// are multiples of it.
/// @param maxGas Maximum gas limit of a message.
/// @param maxBytes Maximum payload length in bytes.
struct LaneLimits {
    uint16 headerInterval;
    uint32 maxGas;
    uint24 maxBytes;
}

/// @title Gateway
/// @notice A chain's entry point to the cross-chain messaging protocol (QCP). It sends messages (`IOutbox`), delivers
/// incoming ones (`IInbox`), and tracks the validators whose signatures authorize deliveries (`IQuorum`).
///
/// A lane is an ordered, one-way path for messages between two gateways. This interface adds the functions that manage
/// lanes. They identify a lane pair, meaning both directions, by the ID of the other chain.
/// @dev Roles are assigned in an OpenZeppelin `AccessManager`.
interface IGateway is IOutbox, IInbox, IQuorum, IRegistryBound {
    /// @notice Emitted when a lane pair to `gateway` on another chain is opened.
    event LaneAdded(uint64 indexed chainId, address gateway);
    /// @notice Emitted when a lane's limits are set, including when it is opened. See `LaneLimits`.
    event LimitsSet(uint64 indexed chainId, uint16 headerInterval, uint32 maxGas, uint24 maxBytes);
    /// @notice Emitted when the minimum gas for messages from a chain is set.
    event MinGasSet(uint64 indexed chainId, uint32 minGas);
    /// @notice Emitted when a lane's prices are set. They are in units of 10^6 wei, as in `LaneFees`.
    event FeesSet(uint64 indexed chainId, uint48 base, uint32 perGas, uint32 perByte);
    /// @notice Emitted when a lane pair is paused or unpaused.
    event LanePauseSet(uint64 indexed chainId, bool paused);

    /// @notice A lane pair to this chain already exists.
    error LaneExists(uint64 chainId);
    /// @notice The chain ID is zero or that of this chain, or the low 64 bits of the gateway's address are zero.
    error InvalidLane(uint64 chainId, address gateway);
    /// @notice The gateway already has the maximum number of lane pairs.
    error TooManyLanes(uint256 max);
    /// @notice The header interval (`headerInterval`) must be at least 1.
    error ZeroHeaderInterval();
    /// @notice `maxGas` is below the default gas limit of a message.
    error GasBelowDefault(uint32 maxGas, uint32 defaultGas);
    /// @notice The limits are too high. A single message at these limits, delivered with the signatures of a quorum of
    /// 21 validators, would exceed the gas or size limit of a transaction on the target chain.
    error LimitsUndeliverable(uint256 gas, uint256 maxGas, uint256 bytesLength, uint256 maxBytes);

    /// @notice Opens a lane pair to the gateway of another chain. Requires the `LANE_ADMIN` role.
    /// @dev Reverts with `InvalidLane`, `LaneExists` or `TooManyLanes`, and validates the limits as `setLimits` does.
    /// @param gateway Address of the gateway on the other chain. It can never be changed.
    function addLane(uint64 chainId, address gateway, LaneLimits calldata limits) external;

    /// @notice Sets the limits for new messages to a chain. Requires the `LANE_ADMIN` role.
    /// @dev Reverts with `ZeroHeaderInterval`, `GasBelowDefault` or `LimitsUndeliverable` if the limits are out of range.
    function setLimits(uint64 chainId, LaneLimits calldata limits) external;

    /// @notice Sets the minimum gas for the recipient of a message from a chain. A message with a lower gas limit is
    /// executed with `minGas`, even if it was sent before this call. This keeps senders with a fixed gas limit working
    /// after a hard fork makes execution on this chain more expensive. Requires the `LANE_ADMIN` role.
    /// @dev Reverts with `UnknownLane`, or with `GasLimitTooHigh` if `minGas` exceeds 5,000,000. The source chain
    /// charges only for the message's own gas limit, so the base fee there should cover `minGas`.
    /// @param chainId ID of the source chain.
    /// @param minGas The minimum, in gas. It is zero when a lane is opened.
    function setMinGas(uint64 chainId, uint32 minGas) external;

    /// @notice Sets the prices of new messages to a chain. They are zero when a lane is opened. Requires the
    /// `LANE_ADMIN` role.
    function setFees(uint64 chainId, LaneFees calldata fees) external;

    /// @notice Pauses sending, delivery and retries between this chain and another. Requires the `GUARDIAN` role.
    function pauseLane(uint64 chainId) external;

    /// @notice Pauses every lane pair. Requires the `PAUSER` role, which the guardian and the validator registry have.
    /// The registry calls this when a third of a signer set has been slashed.
    function pauseAll() external;

    /// @notice Unpauses a lane pair. Requires the `RECOVERY` role.
    function unpauseLane(uint64 chainId) external;

    /// @notice Returns the IDs of all connected chains, in the order in which they were added.
    function laneChainIds() external view returns (uint64[] memory);

    /// @notice Returns the prices of messages to a chain. Reverts with `UnknownLane` if there is no lane to it.
    function laneFees(uint64 chainId) external view returns (LaneFees memory);

    /// @notice Returns the state of the lane pair to a chain. Reverts with `UnknownLane` if there is none.
    function laneState(uint64 chainId) external view returns (LaneView memory);
}
