// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {IRegistryBound} from "../validators/IRegistryBound.sol";
import {RegistryBound} from "../validators/RegistryBound.sol";
import {IGateway, LaneLimits, LaneView} from "./IGateway.sol";
import {IQuorum} from "./IQuorum.sol";
import {Inbox} from "./Inbox.sol";
import {Quorum} from "./Quorum.sol";
import {FeeLedger} from "./libraries/FeeLedger.sol";
import {HashChain} from "./libraries/HashChain.sol";
import {MessageCodec} from "./libraries/MessageCodec.sol";
import {Lane, LaneStorage} from "./types/Lane.sol";
import {tagOf} from "./types/MessageId.sol";
import {LaneFees, Rotation} from "./types/QCP.sol";

/// @title Gateway
/// @notice The cross-chain messaging contract of one chain. It combines `Outbox`, `Inbox` and `Quorum` with the
/// administrative functions that open, limit and pause lanes and restore an expired signer set. See `IGateway`.
/// @dev Roles are assigned in the `AccessManager` passed to the constructor. `deploy/` lists the role of each function.
contract Gateway is IGateway, Inbox, AccessManaged, RegistryBound {
    using FeeLedger for Lane;

    /// @notice Maximum number of connected chains. The limit lets `pauseAll` fit in one transaction.
    uint256 public constant MAX_LANES = 64;
    /// @dev The largest transaction that every target chain is assumed to accept. The gas limit comes from EIP-7825,
    /// and the size limit from the nodes' transaction pools.
    uint256 private constant TARGET_TX_GAS = 16_777_216;
    uint256 private constant TARGET_TX_BYTES = 131_072;
    /// @dev Measured gas, rounded up, to deliver one empty message with 14 signatures and the hashes of all other
    /// messages in a full lane.
    uint256 private constant DELIVERY_GAS = 2_500_000;
    /// @dev Gas per payload byte: calldata at the floor price of EIP-7623, plus the cost of copying it.
    uint256 private constant DELIVERY_GAS_PER_BYTE = 64;
    uint256 private constant DELIVERY_BYTES = 32 * MAX_IN_FLIGHT + 4_096;
    /// @dev Upper bound of a lane's `minGas`. With this much gas, the longest message that any lane allows still fits in
    /// a transaction.
    uint256 private constant HIGHEST_MIN_GAS = 5_000_000;

    uint64[] private _chainIds;

    /// @notice Deploys a gateway without any lanes.
    /// @param authority The `AccessManager` that controls the restricted functions.
    /// @param minSigners Minimum size of a signer set. It must be at least 4, except on local development chains.
    /// @param rotationDelay Rate limit on signed rotations, in seconds per rotation.
    /// @param overlap Seconds for which the previous epoch stays valid after a rotation, at most `rotationDelay`.
    /// @param genesis The first epoch. If its number is 0, the gateway has no epoch until the validator registry sets
    /// one.
    constructor(
        address authority,
        uint256 minSigners,
        uint64 rotationDelay,
        uint64 overlap,
        Rotation memory genesis
    ) AccessManaged(authority) Quorum(minSigners, rotationDelay, overlap) {
        if (genesis.epoch != 0) _installEpoch(genesis);
    }

    /// @inheritdoc IGateway
    function addLane(uint64 chainId, address gateway, LaneLimits calldata limits) external restricted {
        // Check
        if (chainId == 0 || chainId == block.chainid || tagOf(gateway) == 0) revert InvalidLane(chainId, gateway);
        Lane storage lane = LaneStorage.lanes()[chainId];
        if (lane.remoteGateway != address(0)) revert LaneExists(chainId);
        if (_chainIds.length == MAX_LANES) revert TooManyLanes(MAX_LANES);

        // Effect
        uint64 here = uint64(block.chainid);
        lane.remoteGateway = gateway;
        lane.remoteTag = tagOf(gateway);
        lane.outAcc = HashChain.seed(HashChain.MESSAGES, here, address(this), chainId, gateway);
        lane.ackAcc = HashChain.seed(HashChain.RESULTS, here, address(this), chainId, gateway);
        lane.resAcc = HashChain.seed(HashChain.RESULTS, chainId, gateway, here, address(this));
        _chainIds.push(chainId);
        emit LaneAdded(chainId, gateway);
        _setLimits(chainId, lane, limits);
    }

    /// @inheritdoc IGateway
    function setLimits(uint64 chainId, LaneLimits calldata limits) external restricted {
        _setLimits(chainId, _lane(chainId), limits);
    }

    /// @inheritdoc IGateway
    function setMinGas(uint64 chainId, uint32 minGas) external restricted {
        if (minGas > HIGHEST_MIN_GAS) revert GasLimitTooHigh(minGas, HIGHEST_MIN_GAS);
        _lane(chainId).minGas = minGas;
        emit MinGasSet(chainId, minGas);
    }

    /// @inheritdoc IGateway
    function setFees(uint64 chainId, LaneFees calldata fees) external restricted {
        _lane(chainId).setPrices(fees);
        emit FeesSet(chainId, fees.base, fees.perGas, fees.perByte);
    }

    /// @inheritdoc IGateway
    function pauseLane(uint64 chainId) external restricted {
        _setPaused(chainId, true);
    }

    /// @inheritdoc IGateway
    function pauseAll() external restricted {
        for (uint256 i = 0; i < _chainIds.length; ++i) {
            _setPaused(_chainIds[i], true);
        }
    }

    /// @inheritdoc IGateway
    function unpauseLane(uint64 chainId) external restricted {
        _setPaused(chainId, false);
    }

    /// @inheritdoc IRegistryBound
    function setRegistry(address account) external restricted {
        if (currentEpoch() != 0) revert EpochsBegun();
        _setRegistry(account);
    }

    /// @inheritdoc IQuorum
    function setEpoch(Rotation calldata rotation) external onlyRegistry {
        _installEpoch(rotation);
    }

    /// @inheritdoc IQuorum
    function restoreEpoch(Rotation calldata rotation) external restricted {
        _restoreEpoch(rotation);
    }

    /// @inheritdoc IQuorum
    function raiseFloor(uint64 floor) external restricted {
        _raiseFloor(floor);
    }

    /// @inheritdoc IGateway
    function laneChainIds() external view returns (uint64[] memory) {
        return _chainIds;
    }

    /// @inheritdoc IGateway
    function laneFees(uint64 chainId) external view returns (LaneFees memory) {
        return _lane(chainId).prices();
    }

    /// @inheritdoc IGateway
    function laneState(uint64 chainId) external view returns (LaneView memory) {
        Lane storage lane = _lane(chainId);
        return
            LaneView({
                remoteGateway: lane.remoteGateway,
                outSeq: lane.outSeq,
                outAcc: lane.outAcc,
                ackSeq: lane.ackSeq,
                ackAcc: lane.ackAcc,
                inSeq: lane.inSeq,
                resAcc: lane.resAcc,
                headerInterval: lane.headerInterval,
                maxGas: lane.maxGas,
                maxBytes: lane.maxBytes,
                paused: lane.outPaused,
                minGas: lane.minGas
            });
    }

    /// @dev On the home chain, only the validator registry installs signer sets. Otherwise, keys that have lost their
    /// collateral could stay in the gateway through `rotate` or `restoreEpoch`.
    function _installEpoch(Rotation memory rotation) internal override {
        if (registry != address(0)) _requireRegistry();
        super._installEpoch(rotation);
    }

    function _setLimits(uint64 chainId, Lane storage lane, LaneLimits calldata limits) private {
        if (limits.headerInterval == 0) revert ZeroHeaderInterval();
        if (limits.maxGas < DEFAULT_GAS_LIMIT) revert GasBelowDefault(limits.maxGas, DEFAULT_GAS_LIMIT);
        uint256 bytesLength = DELIVERY_BYTES + MessageCodec.OVERHEAD_BYTES + limits.maxBytes;
        uint256 gas = DELIVERY_GAS + DELIVERY_GAS_PER_BYTE * limits.maxBytes + (uint256(limits.maxGas) * 64) / 63;
        if (gas > TARGET_TX_GAS || bytesLength > TARGET_TX_BYTES) {
            revert LimitsUndeliverable(gas, TARGET_TX_GAS, bytesLength, TARGET_TX_BYTES);
        }
        lane.headerInterval = limits.headerInterval;
        lane.maxGas = limits.maxGas;
        lane.maxBytes = limits.maxBytes;
        emit LimitsSet(chainId, limits.headerInterval, limits.maxGas, limits.maxBytes);
    }

    function _setPaused(uint64 chainId, bool paused) private {
        Lane storage lane = _lane(chainId);
        lane.outPaused = paused;
        lane.inPaused = paused;
        emit LanePauseSet(chainId, paused);
    }

    function _lane(uint64 chainId) private view returns (Lane storage lane) {
        lane = LaneStorage.lanes()[chainId];
        if (lane.remoteGateway == address(0)) revert UnknownLane(chainId);
    }
}
