// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LaneLimits, LaneView} from "../crosschain/IGateway.sol";
import {IOutbox} from "../crosschain/IOutbox.sol";
import {LaneFees} from "../crosschain/types/QCP.sol";

/// @title LocalGateway
/// @notice A gateway for unit tests. Deploy one for each chain that the test simulates, connect them with `openLane`,
/// and give them to your contracts in place of real gateways. The test then does the validators' work by calling
/// `relay` on the gateway that a message was sent through.
///
/// It has all of `IOutbox`, and the retries and lane settings of `IGateway`, with the same errors and events. It has no
/// validators, so it lacks `IQuorum` and `deliver`.
/// @dev NEVER TRUST THIS CONTRACT OUTSIDE A TEST. It has no access control, so anyone can forge any message.
interface ILocalGateway is IOutbox {
    /// @notice Emitted by the target gateway when the first attempt of a message fails. The real gateway has no such
    /// event.
    /// @param reason The recipient's revert or return data. It is empty if the recipient ran out of gas or has no code.
    /// For an expired message, it is the error `IInbox.MessageExpired`.
    event MessageFailed(bytes32 indexed id, bytes reason);

    /// @notice The gateway can be deployed only on a chain with the ID 1337 or 31337 to 31399, or in a Foundry test.
    error NotATestChain(uint256 chainId);
    /// @notice This gateway did not send the message.
    error UnknownMessage(bytes32 id);

    /// @notice Opens the lanes to and from another `LocalGateway`, with the default limits and fees of a deployment.
    /// @dev Reverts with `LaneExists`, or with `InvalidLane` if both gateways simulate the same chain.
    function openLane(address remote) external;

    /// @notice Delivers and acknowledges all pending messages that were sent through this gateway. The caller earns
    /// their fees. To relay the replies to them, call this function on the other gateway.
    /// @dev A message that fails does not make this function revert. It reverts with `NothingToDeliver` if no message
    /// is pending, and with `LanePaused` if a lane with pending messages is paused on either side.
    function relay() external;

    /// @notice Delivers the next message to a chain without acknowledging it, so its status stays `Pending`.
    /// @dev Reverts with `NothingToDeliver` if all are delivered, and with `LanePaused` if the target is paused.
    function deliverNext(uint64 targetChainId) external;

    /// @notice Acknowledges all messages that were delivered to a chain, which updates their statuses.
    /// @dev Reverts with `NothingToDeliver` if all are acknowledged, and with `LanePaused` if this gateway is paused.
    function acknowledge(uint64 targetChainId) external;

    /// @notice Calls `retry` on the target gateway for a message that was sent through this one.
    function retryMessage(bytes32 id) external;

    /// @notice See `IInbox.retry`.
    function retry(uint64 sourceChainId, bytes calldata message) external;

    /// @notice See `IGateway.setFees`.
    function setFees(uint64 chainId, LaneFees calldata fees) external;

    /// @notice See `IGateway.setLimits`. It does not check that the largest message fits in a real delivery.
    function setLimits(uint64 chainId, LaneLimits calldata limits) external;

    /// @notice See `IGateway.setMinGas`. It has no upper bound.
    function setMinGas(uint64 chainId, uint32 minGas) external;

    /// @notice See `IGateway.pauseLane`.
    function pauseLane(uint64 chainId) external;

    /// @notice See `IGateway.unpauseLane`.
    function unpauseLane(uint64 chainId) external;

    /// @notice Returns the ID of the chain that this gateway simulates. Recipients see it as the sender's chain.
    function CHAIN_ID() external view returns (uint64);

    /// @notice Returns the ID of the last message that was sent through this gateway, or zero if there is none.
    function lastMessageId() external view returns (bytes32);

    /// @notice Returns a message that was sent through this gateway, packed as `retry` expects it.
    function messageOf(bytes32 id) external view returns (bytes memory);

    /// @notice See `IInbox.retriable`.
    function retriable(uint64 sourceChainId, uint64 seq) external view returns (bytes32 leaf);

    /// @notice See `IGateway.laneChainIds`.
    function laneChainIds() external view returns (uint64[] memory);

    /// @notice See `IGateway.laneFees`.
    function laneFees(uint64 chainId) external view returns (LaneFees memory);

    /// @notice See `IGateway.laneState`.
    function laneState(uint64 chainId) external view returns (LaneView memory);
}
