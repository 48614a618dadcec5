// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGateway, LaneView} from "../../crosschain/IGateway.sol";
import {HashChain} from "../../crosschain/libraries/HashChain.sol";
import {DeliveryCodec} from "../../crosschain/libraries/DeliveryCodec.sol";
import {QCPHash} from "../../crosschain/libraries/QCPHash.sol";
import {Header, Rotation} from "../../crosschain/types/QCP.sol";
import {HeadEvidence, ISlashing, ResultEvidence, Target} from "../ISlashing.sol";
import {IValidatorRegistry} from "../IValidatorRegistry.sol";

/// @title Invalid statement checks
/// @notice Checks whether a single statement contradicts this chain's gateway or registry. There is one function for
/// each offence. It returns if the statement was never true, and otherwise reverts with the reason.
///
/// Past states of the gateway remain provable, and a true statement about a past block remains true. An honest
/// signature about a finalized block can therefore never be used as evidence.
/// @dev The proofs rely on the collision resistance of keccak256. If extending a hash chain head with the given leaves
/// produces a later head that the gateway stores, then the starting head was the gateway's at that sequence number. The
/// caller must verify the signature.
library InvalidStatement {
    using DeliveryCodec for bytes;

    /// @dev The gateway stores the head of an outbox's hash chain each time this many messages have been added.
    uint64 private constant CHECKPOINT_INTERVAL = 256;

    /// @notice Reverts unless the header misstates this chain's outbox, meaning that `toSeq` is beyond its end or that
    /// `acc` is not the hash chain head at `toSeq`.
    function requireInvalidHead(
        IGateway gateway,
        Target calldata target,
        Header calldata header,
        HeadEvidence calldata evidence
    ) internal view {
        LaneView memory lane = _laneTo(gateway, target, header.source);
        if (header.toSeq > lane.outSeq) return;

        uint64 index = header.toSeq / CHECKPOINT_INTERVAL + 1;
        (uint64 end, bytes32 endAcc) = (index * CHECKPOINT_INTERVAL, bytes32(0));
        if (end <= lane.outSeq) endAcc = gateway.checkpoint(uint64(target.chainId), index);
        else (end, endAcc) = (lane.outSeq, lane.outAcc);
        uint256 length = uint256(end - header.toSeq) * 32;
        if (evidence.leavesAfter.length != length) {
            revert ISlashing.LeavesLength(evidence.leavesAfter.length, length);
        }
        _requireReached(HashChain.extendAll(evidence.acc, evidence.leavesAfter), endAcc);
        if (evidence.acc == header.acc) revert ISlashing.StatementIsValid(header.acc);
    }

    /// @notice Reverts unless the header misstates this chain's inbox, meaning that `ackSeq` is beyond its end or in
    /// the middle of a batch, or that `resAcc` is not the hash chain head at `ackSeq`.
    function requireInvalidResult(
        IGateway gateway,
        Target calldata target,
        Header calldata header,
        ResultEvidence calldata evidence
    ) internal view {
        LaneView memory lane = _laneTo(gateway, target, header.source);
        if (header.ackSeq > lane.inSeq) return;

        if (header.ackSeq == lane.inSeq) {
            if (lane.resAcc == header.resAcc) revert ISlashing.StatementIsValid(header.resAcc);
            return;
        }
        bytes32 endAcc =
            evidence.checkpoint == 0
                ? lane.resAcc
                : gateway.resultCheckpoint(uint64(target.chainId), evidence.checkpoint);
        bytes32 acc = HashChain.extend(evidence.resAcc, keccak256(evidence.next));
        _requireReached(HashChain.extendAll(acc, evidence.leavesAfter), endAcc);
        (uint64 first, uint64 last) = (evidence.next.uint64At(0), evidence.next.uint64At(8));
        if (first > header.ackSeq + 1 || last <= header.ackSeq) {
            revert ISlashing.WrongRecord(first, last, header.ackSeq);
        }
        // If `ackSeq` is in the middle of a batch, the header is invalid regardless of its `resAcc`, because only whole
        // batches are acknowledged.
        if (first == header.ackSeq + 1 && evidence.resAcc == header.resAcc)
            revert ISlashing.StatementIsValid(header.resAcc);
    }

    /// @notice Reverts unless the rotation is invalid, which means that the registry did not publish its epoch, or
    /// published it with other signers or another expiry.
    function requireInvalidRotation(
        IGateway gateway,
        IValidatorRegistry registry,
        Target calldata target,
        Rotation calldata rotation
    ) internal view {
        bool home = target.chainId == block.chainid && target.gateway == address(gateway);
        if (!home) _lane(gateway, target);
        (uint64 validUntil, address[] memory signers) = registry.epochRecord(rotation.epoch);
        if (validUntil == 0) return;
        bytes32 content = QCPHash.structHash(rotation);
        if (content == QCPHash.structHash(Rotation(rotation.epoch, validUntil, signers))) {
            revert ISlashing.StatementIsValid(content);
        }
    }

    /// @dev Returns the state of the gateway's lane to `target`. Reverts unless `source` is this chain's ID and the
    /// lane exists.
    function _laneTo(
        IGateway gateway,
        Target calldata target,
        uint64 source
    ) private view returns (LaneView memory lane) {
        if (source != block.chainid) revert ISlashing.NotOfThisChain(source, block.chainid);
        return _lane(gateway, target);
    }

    /// @dev Returns the lane to `target`, and reverts if there is none. A signature for an unrelated gateway, such as
    /// one of a test deployment, is not evidence against this deployment.
    function _lane(IGateway gateway, Target calldata target) private view returns (LaneView memory lane) {
        if (target.chainId > type(uint64).max) revert ISlashing.UnknownTarget(target.chainId, target.gateway);
        lane = gateway.laneState(uint64(target.chainId));
        if (lane.remoteGateway != target.gateway) revert ISlashing.UnknownTarget(target.chainId, target.gateway);
    }

    function _requireReached(bytes32 acc, bytes32 endAcc) private pure {
        if (acc != endAcc) revert ISlashing.NotTheChain(acc, endAcc);
    }
}
