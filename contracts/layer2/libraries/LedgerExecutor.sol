// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {SessionExecutor} from "../SessionExecutor.sol";
import {LedgerAccounts} from "./LedgerAccounts.sol";
import {Step} from "./LedgerAuthority.sol";
import {LedgerItems} from "./LedgerItems.sol";
import {LedgerMeter} from "./LedgerMeter.sol";
import {LedgerQueue} from "./LedgerQueue.sol";
import {LedgerResult} from "./LedgerResult.sol";
import {LedgerTransaction} from "./LedgerTransaction.sol";
import {LedgerTransfers} from "./LedgerTransfers.sol";

/// @title The state transition: one segment, over leaves in memory
/// @notice Total: any bytes have exactly one result. The segment ends at the first transaction that is unknown,
/// truncated, the seventeenth, or beyond the meter. An invalid transaction changes nothing. Twin of
/// `protocol/layer2/batches/segment.ts` and `transition.ts`.
library LedgerExecutor {
    using LedgerQueue for bytes;
    using LedgerTransaction for bytes;

    /// @dev The execution needs the queue's entry of this number, which was not given.
    error L1QueueEntryMissing(uint256 number);

    /// @param step The leaves, the batch's context and the number of consumed entries; all are updated. `step.leaves` may
    /// be replaced.
    /// @param body The segment's bytes.
    /// @param entries The queue's entries from `step.queue` on, as many as the execution reads.
    /// @return results Result code of each entry, then of each transaction.
    function execute(
        Step memory step,
        SessionExecutor sessions,
        bytes memory body,
        bytes[] memory entries
    ) internal view returns (uint256[] memory results) {
        results = new uint256[](LedgerMeter.MAX_IN_SEGMENT);
        (uint256 count, uint256 meter) = _consume(
            step,
            sessions,
            body.length == 0 ? 0 : uint8(body[0]),
            entries,
            results
        );
        (step.forced, step.clock) = (false, step.context.time);
        for (uint256 offset = 1; ; ++count) {
            bool ok;
            (ok, step.transaction, offset) = body.readSigned(offset);
            meter += LedgerMeter.ofTransaction(step.transaction.kind);
            if (!ok || _isFull(count, meter)) break;
            results[count] = _apply(step, sessions);
        }
        // Shorten the array to its used length.
        assembly ("memory-safe") {
            mstore(results, count)
        }
    }

    /// @dev Consumes up to `wanted` entries. If one does not fit, nothing after it does, by `count` or by `meter`.
    function _consume(
        Step memory step,
        SessionExecutor sessions,
        uint256 wanted,
        bytes[] memory entries,
        uint256[] memory results
    ) private view returns (uint256 count, uint256 meter) {
        for (; count < wanted && step.queue < step.context.queueTo; ++count) {
            if (count == entries.length) revert L1QueueEntryMissing(step.queue);
            bytes memory entry = entries[count];
            bool valid = true;
            step.forced = entry.kindOf() == LedgerQueue.FORCED;
            if (step.forced) {
                (valid, step.transaction, step.sender, step.lastNonce) = entry.forced();
                step.clock = entry.queuedAt();
                meter += valid ? LedgerMeter.ofTransaction(step.transaction.kind) : LedgerMeter.ofMalformed();
            } else {
                meter += LedgerMeter.ofDeposit();
            }
            if (_isFull(count, meter)) break;
            ++step.queue;
            if (!valid) results[count] = LedgerResult.MALFORMED;
            else results[count] = step.forced ? _apply(step, sessions) : LedgerQueue.consume(step.leaves, entry);
        }
    }

    function _isFull(uint256 count, uint256 meter) private pure returns (bool) {
        return count == LedgerMeter.MAX_IN_SEGMENT || meter > LedgerMeter.SEGMENT_METER;
    }

    /// @dev Applies one transaction as a whole, or not at all.
    function _apply(Step memory step, SessionExecutor sessions) private view returns (uint256 result) {
        uint256 kind = step.transaction.kind;
        if (kind == LedgerTransaction.TRANSFER) return LedgerTransfers.transfer(step);
        if (kind == LedgerTransaction.TRANSFER_TO_NEW) return LedgerTransfers.transferToNew(step);
        if (kind == LedgerTransaction.OPEN_BALANCE) return LedgerTransfers.openBalance(step);
        if (kind == LedgerTransaction.WITHDRAW) return LedgerTransfers.withdraw(step);
        if (kind == LedgerTransaction.COLLECT_FEES) return LedgerTransfers.collectFees(step);
        if (kind == LedgerTransaction.ITEM_MINT) return LedgerItems.mint(step);
        if (kind == LedgerTransaction.ITEM_TRANSFER) return LedgerItems.transfer(step);
        if (kind == LedgerTransaction.ITEM_BURN) return LedgerItems.burn(step);
        if (kind == LedgerTransaction.ITEM_WITHDRAW) return LedgerItems.withdraw(step);
        if (kind == LedgerTransaction.ITEM_OFFER) return LedgerItems.offer(step);
        if (kind == LedgerTransaction.ITEM_BUY) return LedgerItems.buy(step);
        if (kind == LedgerTransaction.GRANT_KEY) return LedgerAccounts.grantKey(step);
        if (kind == LedgerTransaction.REVOKE_KEY) return LedgerAccounts.revokeKey(step);
        if (kind == LedgerTransaction.CHANGE_OWNER) return LedgerAccounts.changeOwner(step);
        (result, step.leaves) = sessions.execute(step);
    }
}
