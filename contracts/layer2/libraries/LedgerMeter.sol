// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerTransaction} from "./LedgerTransaction.sol";

/// @title An upper bound on the cost of a segment's fraud proof
/// @notice The meter is the sum of the costs charged for a segment's transactions and L1 queue entries. Each
/// transaction is charged a fixed cost for its type, regardless of what it does. `protocol/layer2/batches/meter.ts`
/// implements the same logic in TypeScript.
library LedgerMeter {
    /// @notice Maximum combined number of transactions and L1 queue entries in a segment.
    uint256 internal constant MAX_IN_SEGMENT = 16;
    /// @notice Maximum total cost of a segment, in meter units. Each transaction type is charged its worst-case cost in
    /// a full state tree. That cost is the greater of its gas usage and 100 units per byte of proof data.
    uint256 internal constant SEGMENT_METER = 9_000_000;

    /// @dev Base cost of a transaction, including its signature but excluding the leaves that it accesses.
    uint256 private constant BASE = 28_000;
    /// @dev Size-based cost of a small leaf, which covers a Merkle path of 32 siblings, the leaf index and up to 64
    /// encoded bytes.
    uint256 private constant LEAF = 118_000;
    /// @dev Size-based cost of an account leaf with four session keys. It also covers any shorter leaf.
    uint256 private constant ACCOUNT = 144_000;
    /// @dev Size-based cost of a running game session's leaf. Any leaf index in a transaction may point to such a leaf,
    /// even if the transaction is invalid.
    uint256 private constant LONG_LEAF = 253_000;
    /// @dev Cost of a transfer, which is also the minimum cost of any signed transaction.
    uint256 private constant SIGNED = BASE + 2 * LEAF + 2 * ACCOUNT;
    /// @dev Size-based cost of a 255-byte game setup and the addresses of seven invited players.
    uint256 private constant SETUP = 40_000;
    /// @dev Gas-based cost of one call to a game rules contract, with a 1,024-byte game state before and after the
    /// call.
    uint256 private constant CALL = 1_070_000;
    /// @dev Gas-based cost of each leaf in a transaction that calls a game rules contract.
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

    /// @notice Returns the maximum number of calls that a transaction of this type makes to a game rules contract.
    function callsOf(uint256 kind) internal pure returns (uint256) {
        if (kind == LedgerTransaction.SESSION_TIMEOUT) return 2;
        bool isPlay = kind == LedgerTransaction.SESSION_MOVE || kind == LedgerTransaction.SESSION_JOIN;
        return isPlay || kind == LedgerTransaction.SESSION_SETTLE ? 1 : 0;
    }

    /// @notice Returns the cost of any L1 queue entry other than a forced transaction, such as a deposit.
    function ofDeposit() internal pure returns (uint256) {
        return SIGNED;
    }

    /// @notice Returns the highest cost that a forced L1 queue entry can have if its transaction bytes begin with this
    /// type.
    function ofForced(uint256 kind) internal pure returns (uint256) {
        if (kind == 0 || kind > LedgerTransaction.GIVE_SEAT) return ofMalformed();
        return ofTransaction(kind);
    }

    /// @notice Returns the cost of a forced L1 queue entry whose bytes do not decode to a transaction.
    function ofMalformed() internal pure returns (uint256) {
        return LEAF;
    }
}
