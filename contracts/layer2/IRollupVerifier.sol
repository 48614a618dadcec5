// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {BatchContext} from "./libraries/LedgerAuthority.sol";
import {LedgerState} from "./types/Ledger.sol";

/// @notice The state leaves and L1 queue entries needed to re-execute one segment.
/// @param indices Indices of the leaves, strictly ascending, including those that the segment may append.
/// @param leaves Bytes of each leaf before execution. An empty leaf has no bytes.
/// @param siblings The sibling hashes of the leaves' Merkle multiproof, level by level in ascending order.
/// @param entries The L1 queue entries that the segment consumes, in order.
struct Witness {
    uint256[] indices;
    bytes[] leaves;
    bytes32[] siblings;
    bytes[] entries;
}

/// @title Fraud proof verifier
/// @notice Re-executes one segment of a batch on layer 1, so that the rollup can compare the result with the state
/// that the sequencer claimed. The verifier has no storage or roles. A wrong or incomplete witness reverts, so it can
/// never make a valid transaction appear invalid.
/// @dev Source: COS paper (rollup).
interface IRollupVerifier {
    /// @notice The witness does not match the state root before the segment.
    error WrongRoot(bytes32 given, bytes32 expected);

    /// @notice Returns the state after executing one segment. Anyone can call this.
    /// @dev Reverts with `WrongRoot`, before it executes anything, if the witness's leaves do not belong to `state`.
    /// The caller must verify `body` and `witness.entries`.
    /// @param state The layer 2 state before the segment.
    /// @param context The batch that contains the segment.
    /// @param body The encoded segment.
    /// @param witness Every leaf and L1 queue entry that the segment reads or writes.
    /// @return stateAfter The layer 2 state after the segment.
    /// @return results The result code (see `LedgerResult`) of each queue entry and transaction, in order.
    function execute(
        LedgerState calldata state,
        BatchContext calldata context,
        bytes calldata body,
        Witness calldata witness
    ) external view returns (LedgerState memory stateAfter, uint256[] memory results);
}
