// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerTransaction} from "./LedgerTransaction.sol";

/// @title Meter: an upper bound of the cost of proving a segment
/// @notice Every transaction of one kind is charged the same bound, whatever it does. Twin of
/// `protocol/layer2/batches/meter.ts`.
library LedgerMeter {
    /// @notice Maximum number of transactions and entries in a segment, together.
    uint256 internal constant MAX_IN_SEGMENT = 16;
    /// @notice Maximum meter of a segment. Each kind is charged its worst case in a full tree: its gas, or 100 per byte
    /// in the proof, whichever is more.
    uint256 internal constant SEGMENT_METER = 9_000_000;

    /// @dev Cost of a transaction without its leaves, with its signature.
    uint256 private constant BASE = 28_000;
    /// @dev Limited by bytes: a path of 32 siblings, the index, and up to 64 encoded bytes.
    uint256 private constant LEAF = 118_000;
    /// @dev Limited by bytes: an account with four keys, or any shorter leaf.
    uint256 private constant ACCOUNT = 144_000;
    /// @dev Limited by bytes: a running session. Any leaf index in a transaction, even an invalid one, may point to
    /// one.
    uint256 private constant LONG_LEAF = 253_000;
    /// @dev A transfer, and the least for anything signed.
    uint256 private constant SIGNED = BASE + 2 * LEAF + 2 * ACCOUNT;
    /// @dev Limited by bytes: a setup of 255, and seven guests.
    uint256 private constant SETUP = 40_000;
    /// @dev Limited by gas: a call of rules, with a state of 1,024 bytes before and after it.
    uint256 private constant CALL = 1_070_000;
    /// @dev Limited by gas: a leaf of a transaction that calls rules.
    uint256 private constant CALL_LEAF = 45_000;

    function ofTransaction(uint256 kind) internal pure returns (uint256) {
        if (kind == LedgerTransaction.SESSION_MOVE) return BASE + CALL + 4 * CALL_LEAF;
        if (kind == LedgerTransaction.ITEM_TRANSFER) return BASE + 3 * ACCOUNT + LONG_LEAF;
        if (kind == LedgerTransaction.SESSION_OPEN) return BASE + SETUP + 2 * LEAF + 2 * ACCOUNT + LONG_LEAF;
        if (kind == LedgerTransaction.SESSION_JOIN) return BASE + 9 * LEAF + 2 * ACCOUNT + LONG_LEAF;
        if (kind == LedgerTransaction.COLLECT_FEES) return BASE + 2 * ACCOUNT;
        if (kind == LedgerTransaction.SESSION_TIMEOUT) return BASE + 2 * CALL + 10 * CALL_LEAF;
        if (kind == LedgerTransaction.SESSION_SETTLE) return BASE + CALL + 10 * CALL_LEAF;
        if (kind == LedgerTransaction.ITEM_OFFER) return BASE + 3 * LONG_LEAF;
        if (kind == LedgerTransaction.ITEM_BUY) return BASE + 2 * LEAF + 5 * ACCOUNT;
        if (kind == LedgerTransaction.GIVE_SEAT) return BASE + 2 * LEAF + ACCOUNT + LONG_LEAF;
        return SIGNED;
    }

    /// @notice Most calls of rules by a transaction of this type.
    function callsOf(uint256 kind) internal pure returns (uint256) {
        if (kind == LedgerTransaction.SESSION_TIMEOUT) return 2;
        bool isPlay = kind == LedgerTransaction.SESSION_MOVE || kind == LedgerTransaction.SESSION_JOIN;
        return isPlay || kind == LedgerTransaction.SESSION_SETTLE ? 1 : 0;
    }

    /// @notice Meter of a queue entry that is not a transaction.
    function ofDeposit() internal pure returns (uint256) {
        return SIGNED;
    }

    /// @notice Highest meter of a forced entry whose bytes begin with this type.
    function ofForced(uint256 kind) internal pure returns (uint256) {
        if (kind == 0 || kind > LedgerTransaction.GIVE_SEAT) return ofMalformed();
        return ofTransaction(kind);
    }

    /// @notice Meter of a forced entry whose bytes are not a transaction.
    function ofMalformed() internal pure returns (uint256) {
        return LEAF;
    }
}
