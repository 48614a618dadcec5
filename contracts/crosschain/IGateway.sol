// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IRegistryBound} from "../validators/IRegistryBound.sol";
import {IInbox} from "./IInbox.sol";
import {IOutbox} from "./IOutbox.sol";
import {IQuorum} from "./IQuorum.sol";
import {LaneFees} from "./types/QCP.sol";

/// @notice State of a lane, both directions, with its limits.
struct LaneView {
    address remoteGateway;
    uint64 outSeq;
    bytes32 outAcc;
    uint64 ackSeq;
    bytes32 ackAcc;
    uint64 inSeq;
    bytes32 resAcc;
    uint16 cadence;
    uint32 maxGas;
    uint24 maxBytes;
    bool paused;
}

/// @notice Limits of a lane. They apply to new messages only.
/// @param cadence A header may exist for every `cadence`-th block, 1 or more.
/// @param maxGas Largest gas limit of a message.
/// @param maxBytes Longest payload.
struct LaneLimits {
    uint16 cadence;
    uint32 maxGas;
    uint24 maxBytes;
}

/// @title Gateway: the outbox, the inbox and the quorum of one chain
interface IGateway is IOutbox, IInbox, IQuorum, IRegistryBound {
    event LaneAdded(uint64 indexed chainId, address gateway);
    event LimitsSet(uint64 indexed chainId, uint16 cadence, uint32 maxGas, uint24 maxBytes);
    event FeesSet(uint64 indexed chainId, uint48 base, uint32 perGas, uint32 perByte);
    event LanePauseSet(uint64 indexed chainId, bool paused);

    error LaneExists(uint64 chainId);
    error InvalidLane(uint64 chainId, address gateway);
    error TooManyLanes(uint256 max);
    error ZeroCadence();
    error GasBelowDefault(uint32 maxGas, uint32 defaultGas);
    /// @dev One message at these limits, delivered alone with 21 signatures, would not fit into a transaction of the
    /// target.
    error LimitsUndeliverable(uint256 gas, uint256 maxGas, uint256 bytesLength, uint256 maxBytes);

    /// @notice Opens a lane to the gateway of another chain. The remote gateway can never be changed. Lane admin only.
    function addLane(uint64 chainId, address gateway, LaneLimits calldata limits) external;

    /// @notice Changes a lane's limits. Lane admin only.
    function setLimits(uint64 chainId, LaneLimits calldata limits) external;

    /// @notice Sets the price of a lane's new messages; a lane opens without fees. Lane admin only.
    function setFees(uint64 chainId, LaneFees calldata fees) external;

    /// @notice Stops sending and delivering on a lane. Guardian only.
    function pauseLane(uint64 chainId) external;

    /// @notice Stops all lanes. Guardian, or the validator registry when a third of a set is slashed.
    function pauseAll() external;

    /// @notice Resumes a lane. Role RECOVERY.
    function unpauseLane(uint64 chainId) external;

    /// @notice Chain ids of all lanes, in the order of their addition.
    function laneChainIds() external view returns (uint64[] memory);

    /// @notice Prices of a lane's messages; reverts with UnknownLane if there is no such lane.
    function laneFees(uint64 chainId) external view returns (LaneFees memory);

    /// @notice State of a lane; reverts with UnknownLane if there is no such lane.
    function laneState(uint64 chainId) external view returns (LaneView memory);
}
