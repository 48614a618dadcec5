// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Step} from "./libraries/LedgerAuthority.sol";
import {Leaves} from "./libraries/LedgerLeaves.sol";
import {LedgerSeats} from "./libraries/LedgerSeats.sol";
import {LedgerTransaction} from "./libraries/LedgerTransaction.sol";
import {LedgerTurns} from "./libraries/LedgerTurns.sol";

/// @title SessionExecutor: the part of the state transition that concerns sessions
/// @notice `RollupVerifier` calls it, because the whole transition does not fit into one contract. It has no state and
/// no roles.
contract SessionExecutor {
    // The libraries write into `step`, so it cannot be calldata.
    // solhint-disable gas-calldata-parameters
    /// @notice Executes one transaction that opens or names a session. Source: COS paper (rollup).
    /// @return result Its result code (`LedgerResult`).
    /// @return leaves The step's leaves after it.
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
