// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerTransaction} from "./LedgerTransaction.sol";

/// @title Meter: an upper bound of the cost of proving a segment
/// @notice Every transaction of one kind is charged the same bound, whatever it does. Twin of
/// `protocol/layer2/batches/meter.ts`.
library LedgerMeter {
    /// @notice Maximum number of transactions and entries in a segment, together.
    uint256 internal constant MAX_IN_SEGMENT = 16;
    /// @notice Maximum meter of a segment. Each kind is charged its worst case in a full tree: its gas, or 110 per byte
    /// in the proof, whichever is more.
    uint256 internal constant SEGMENT_METER = 9_000_000;

    /// @dev Cost of a transaction without its leaves, with one signature.
    uint256 private constant BASE = 20_000;
    /// @dev Limited by the work of followers: two sixteenths of a segment.
    uint256 private constant TWO_SIGNATURES = 1_125_000;
    /// @dev Limited by bytes: a path of 32 siblings, the index, and up to 62 encoded bytes.
    uint256 private constant LEAF = 130_000;
    /// @dev Limited by bytes: a session of 1,202. Any index that a transaction names may be one, if only to be refused.
    uint256 private constant LONG_LEAF = 260_000;
    /// @dev A transfer, and the least for anything signed: so no segment has more than 16 signatures.
    uint256 private constant SIGNED = BASE + 4 * LEAF;
    /// @dev Limited by bytes: 255 more for a setup.
    uint256 private constant SETUP = 20_000;
    /// @dev Limited by gas: a call of rules, with a state of 1,024 bytes before and after it.
    uint256 private constant CALL = 1_060_000;
    /// @dev Limited by gas: a leaf of a transaction that calls rules.
    uint256 private constant CALL_LEAF = 35_000;

    function ofTransaction(uint256 kind) internal pure returns (uint256) {
        if (kind == LedgerTransaction.SESSION_MOVE) return BASE + CALL + 4 * CALL_LEAF;
        if (kind == LedgerTransaction.ITEM_TRANSFER) return BASE + 3 * LEAF + LONG_LEAF;
        if (kind == LedgerTransaction.ITEM_SWAP) return TWO_SIGNATURES;
        if (kind == LedgerTransaction.SESSION_OPEN) return BASE + SETUP + 4 * LEAF + LONG_LEAF;
        if (kind == LedgerTransaction.SESSION_JOIN) return BASE + 11 * LEAF + LONG_LEAF;
        if (kind == LedgerTransaction.COLLECT_FEES) return BASE + 2 * LEAF;
        if (kind == LedgerTransaction.SESSION_TIMEOUT) return BASE + 2 * CALL + 10 * CALL_LEAF;
        if (kind == LedgerTransaction.ITEM_BUY) return BASE + 5 * LEAF + LONG_LEAF;
        if (kind == LedgerTransaction.SESSION_SETTLE) return BASE + CALL + 10 * CALL_LEAF;
        return SIGNED;
    }

    /// @notice Meter of a queue entry that is not a transaction.
    function ofDeposit() internal pure returns (uint256) {
        return BASE + 4 * LEAF;
    }

    /// @notice Highest meter of a forced entry whose bytes begin with this type.
    function ofForced(uint256 kind) internal pure returns (uint256) {
        if (kind == 0 || kind > LedgerTransaction.ITEM_BUY) return ofMalformed();
        return ofTransaction(kind);
    }

    /// @notice Meter of a forced entry whose bytes are not a transaction.
    function ofMalformed() internal pure returns (uint256) {
        return LEAF;
    }
}
