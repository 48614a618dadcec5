// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IRollup, RateLimitState, WorkRates} from "./IRollup.sol";
import {LedgerState} from "./types/Ledger.sol";

/// @title Batch rate limit
/// @notice Limits the execution work and new state leaves that batches can add per second. Otherwise a poster could
/// hide an invalid batch behind more valid ones than a challenger can execute within the challenge window.
/// @dev Mirrors `protocol/layer2/batches/batchRateLimiter.ts`.
abstract contract BatchRateLimiter is IRollup {
    /// @dev Maximum idle time that accumulates as budget for later execution work. If half of the challenge window is
    /// shorter, that is the limit instead.
    uint256 private constant MAX_SAVED_WORK = 1 hours;
    /// @dev Maximum idle time that accumulates as budget for later new state leaves.
    uint256 private constant MAX_SAVED_GROWTH = 7 days;
    /// @dev Number of new state leaves per consumed L1 queue entry that are exempt from the state growth limit. No
    /// entry creates more than this, so that limit never delays deposits or forced withdrawals.
    uint256 private constant FREE_LEAVES_PER_ENTRY = 2;
    /// @dev These three constants give two lower bounds on the gas used by posting a batch. `MIN_POSTING_GAS` holds for
    /// every batch, including one that overwrites the stored hash of a rolled-back batch. The other two give the
    /// minimum gas of a transaction for its calldata length (EIP-7623).
    uint256 private constant MIN_POSTING_GAS = 45_000;
    uint256 private constant TRANSACTION_GAS = 21_000;
    uint256 private constant MIN_GAS_PER_BYTE = 10;
    /// @dev Cap on the gas price that is used to count posting costs. Anything paid above it is not counted.
    uint256 private constant MAX_GAS_PRICE = 10 gwei;
    uint256 private constant MICROS = 1e6;
    uint256 private constant MILLIS = 1e3;

    uint256 private immutable _SAVED_MICROS;
    uint32 private immutable _BATCH_MICROS;
    uint32 private immutable _BLOB_MICROS;
    uint32 private immutable _SEGMENT_MICROS;
    uint32 private immutable _GAS_PER_MICRO;
    uint32 private immutable _LEAF_MILLIS;

    RateLimitState private _rateLimitState;

    constructor(WorkRates memory rates, uint256 challengeSeconds) {
        if (rates.batchMicros == 0 || rates.blobMicros == 0 || rates.segmentMicros == 0) revert ZeroRate();
        if (rates.gasPerMicro == 0 || rates.leafMillis == 0) revert ZeroRate();
        _SAVED_MICROS = Math.min(MAX_SAVED_WORK * MICROS, (challengeSeconds * MICROS) / 2);
        _BATCH_MICROS = rates.batchMicros;
        _BLOB_MICROS = rates.blobMicros;
        _SEGMENT_MICROS = rates.segmentMicros;
        _GAS_PER_MICRO = rates.gasPerMicro;
        _LEAF_MILLIS = rates.leafMillis;
    }

    /// @inheritdoc IRollup
    function rateLimitState() external view returns (RateLimitState memory) {
        return _rateLimitState;
    }

    /// @inheritdoc IRollup
    function workRates() external view returns (WorkRates memory) {
        return WorkRates(_BATCH_MICROS, _BLOB_MICROS, _SEGMENT_MICROS, _GAS_PER_MICRO, _LEAF_MILLIS);
    }

    /// @dev Charges a batch to the rate limits on execution work and on state growth (see `RateLimitState`), and adds
    /// its posting cost to the running total. Reverts if the batch exceeds either limit, or if its `work` or `nextLeaf`
    /// counter is lower than that of the previous batch.
    function _charge(LedgerState calldata state, uint256 entries, uint256 segments, uint256 blobs) internal {
        RateLimitState memory before = _rateLimitState;
        (uint64 work, uint32 nextLeaf) = (state.work, state.nextLeaf);
        if (work < before.work) revert CounterFalls(work, before.work);
        if (nextLeaf < before.nextLeaf) revert CounterFalls(nextLeaf, before.nextLeaf);
        // Nothing overflows because no operand exceeds 64 bits. Nothing underflows because Unix time is far greater
        // than the idle time that can accumulate.
        unchecked {
            uint256 max = block.timestamp * MICROS;
            uint256 busyUntil = Math.max(before.busyUntil, max - _SAVED_MICROS) + _BATCH_MICROS;
            busyUntil += blobs * _BLOB_MICROS + segments * _SEGMENT_MICROS + (work - before.work) / _GAS_PER_MICRO;
            if (busyUntil > max) revert BatchRateLimitExceeded(busyUntil, max);

            max = block.timestamp * MILLIS;
            uint256 grownUntil = Math.max(before.grownUntil, max - MAX_SAVED_GROWTH * MILLIS);
            grownUntil +=
                Math.saturatingSub(nextLeaf - before.nextLeaf, FREE_LEAVES_PER_ENTRY * entries) * _LEAF_MILLIS;
            if (grownUntil > max) revert LeafRateLimitExceeded(grownUntil, max);

            _rateLimitState = RateLimitState(
                work,
                nextLeaf,
                uint56(busyUntil),
                uint48(grownUntil),
                before.postingGwei + _postingGwei()
            );
        }
    }

    /// @dev Returns a lower bound on the fee that the sender pays for the current transaction, in gwei.
    function _postingGwei() private view returns (uint56) {
        unchecked {
            uint256 gas = Math.max(MIN_POSTING_GAS, TRANSACTION_GAS + MIN_GAS_PER_BYTE * msg.data.length);
            return uint56((gas * Math.min(tx.gasprice, MAX_GAS_PRICE)) / 1 gwei);
        }
    }

    /// @dev Resets the `work` and `nextLeaf` counters to those of `state`, at deployment and after a rollback.
    /// `busyUntil` is not reset, because nodes have already done the work of executing the rolled-back batches.
    /// `grownUntil` is cleared, so that one invalid batch cannot use up a week's budget of new leaves.
    function _countFrom(LedgerState memory state) internal {
        (_rateLimitState.work, _rateLimitState.nextLeaf, _rateLimitState.grownUntil) = (state.work, state.nextLeaf, 0);
    }
}
