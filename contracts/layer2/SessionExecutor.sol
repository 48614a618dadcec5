// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Step} from "./libraries/LedgerAuthority.sol";
import {Leaves} from "./libraries/LedgerLeaves.sol";
import {LedgerSeats} from "./libraries/LedgerSeats.sol";
import {LedgerTransaction} from "./libraries/LedgerTransaction.sol";
import {LedgerTurns} from "./libraries/LedgerTurns.sol";

/// @title SessionExecutor
/// @notice Executes the game session transactions of the layer 2 state transition. `RollupVerifier` calls this contract
/// because the code of the whole state transition does not fit in one contract. It has no storage and no roles.
contract SessionExecutor {
    // The libraries write into `step`, so it cannot be calldata.
    // solhint-disable gas-calldata-parameters
    /// @notice Executes one layer 2 transaction that opens a game session or acts on an existing one. Source: COS paper
    /// (rollup).
    /// @return result The transaction's result code (see `LedgerResult`).
    /// @return leaves The state leaves of `step` after the transaction.
    function execute(Step memory step) external view returns (uint256 result, Leaves memory leaves) {
        uint256 kind = step.transaction.kind;
        if (kind == LedgerTransaction.SESSION_MOVE) result = LedgerTurns.play(step);
        else if (kind == LedgerTransaction.SESSION_OPEN) result = LedgerSeats.open(step);
        else if (kind == LedgerTransaction.SESSION_JOIN) result = LedgerSeats.join(step);
        else if (kind == LedgerTransaction.SESSION_LEAVE) result = LedgerSeats.leave(step);
        else if (kind == LedgerTransaction.GIVE_SEAT) result = LedgerSeats.give(step);
        else if (kind == LedgerTransaction.SESSION_TIMEOUT) result = LedgerTurns.timeOut(step);
        else result = LedgerTurns.settle(step);
        return (result, step.leaves);
    }
}
