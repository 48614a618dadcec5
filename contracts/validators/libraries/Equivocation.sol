// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {QCPHash} from "../../crosschain/libraries/QCPHash.sol";
import {Header, Rotation} from "../../crosschain/types/QCP.sol";
import {ISlashing} from "../ISlashing.sol";

/// @title Equivocation checks
/// @notice Checks whether two statements for the same target gateway contradict each other. There is one function for
/// each offence. It returns if the statements cannot both be true, and otherwise reverts with the reason.
/// @dev The caller must verify the signatures.
library Equivocation {
    /// @notice Reverts unless the two lane headers have the same source chain and message sequence number (`toSeq`),
    /// but different hash chain heads (`acc`). This is a contradiction because the messages up to a sequence number
    /// never change.
    function requireMessagesConflict(Header calldata first, Header calldata second) internal pure {
        _requireSame(first, second, first.toSeq, second.toSeq);
        if (first.acc == second.acc) revert ISlashing.NoConflict(first.acc);
    }

    /// @notice Reverts unless the two lane headers have the same source chain and acknowledged sequence number
    /// (`ackSeq`), but different acknowledgment hash chain heads (`resAcc`). This is a contradiction because each batch
    /// has one acknowledgment, which later batches do not change.
    function requireResultsConflict(Header calldata first, Header calldata second) internal pure {
        _requireSame(first, second, first.ackSeq, second.ackSeq);
        if (first.resAcc == second.resAcc) revert ISlashing.NoConflict(first.resAcc);
    }

    /// @notice Reverts unless the headers have the same source and `sourceBlock`, but differ in another field. This is
    /// a contradiction because a finalized block has only one state.
    function requireBlockConflict(Header calldata first, Header calldata second) internal pure {
        _requireSame(first, second, first.sourceBlock, second.sourceBlock);
        bytes32 content = QCPHash.structHash(first);
        if (content == QCPHash.structHash(second)) revert ISlashing.NoConflict(content);
    }

    /// @notice Reverts unless the rotations have the same epoch, but a different expiry or signer set. This is a
    /// contradiction because the registry publishes each epoch only once.
    function requireRotationsConflict(Rotation calldata first, Rotation calldata second) internal pure {
        if (first.epoch != second.epoch) revert ISlashing.DifferentPositions(first.epoch, second.epoch);
        bytes32 content = QCPHash.structHash(first);
        if (content == QCPHash.structHash(second)) revert ISlashing.NoConflict(content);
    }

    function _requireSame(
        Header calldata first,
        Header calldata second,
        uint64 firstPosition,
        uint64 secondPosition
    ) private pure {
        if (first.source != second.source) revert ISlashing.DifferentSources(first.source, second.source);
        if (firstPosition != secondPosition) {
            revert ISlashing.DifferentPositions(firstPosition, secondPosition);
        }
    }
}
