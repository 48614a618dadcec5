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
    /// @dev Idle time that can be spent later as work, unless half the challenge window is less.
    uint256 private constant MAX_SAVED_WORK = 1 hours;
    /// @dev Idle time that can be spent later on leaves.
    uint256 private constant MAX_SAVED_GROWTH = 7 days;
    /// @dev No entry creates more, so deposits and forced exits never wait for the growth clock.
    uint256 private constant FREE_LEAVES_PER_ENTRY = 2;
    /// @dev Lower bounds of the gas of posting: of any batch, also one that overwrites the hash of another after a
    /// rollback, and by its calldata (EIP-7623).
    uint256 private constant MIN_POSTING_GAS = 45_000;
    uint256 private constant TRANSACTION_GAS = 21_000;
    uint256 private constant MIN_GAS_PER_BYTE = 10;
    /// @dev Highest gas price that counts as a cost of posting.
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

    /// @dev Charges a batch to both rate limits (see `RateLimitState`), and reverts if it exceeds either.
    function _charge(LedgerState calldata state, uint256 entries, uint256 segments, uint256 blobs) internal {
        RateLimitState memory before = _rateLimitState;
        (uint64 gas, uint32 nextLeaf) = (state.gas, state.nextLeaf);
        if (gas < before.gas) revert CounterFalls(gas, before.gas);
        if (nextLeaf < before.nextLeaf) revert CounterFalls(nextLeaf, before.nextLeaf);
        // No operand has more than 64 bits, and Unix time is far above the saved times.
        unchecked {
            uint256 max = block.timestamp * MICROS;
            uint256 busyUntil = Math.max(before.busyUntil, max - _SAVED_MICROS) + _BATCH_MICROS;
            busyUntil += blobs * _BLOB_MICROS + segments * _SEGMENT_MICROS + (gas - before.gas) / _GAS_PER_MICRO;
            if (busyUntil > max) revert BatchRateLimitExceeded(busyUntil, max);

            max = block.timestamp * MILLIS;
            uint256 grownUntil = Math.max(before.grownUntil, max - MAX_SAVED_GROWTH * MILLIS);
            grownUntil +=
                Math.saturatingSub(nextLeaf - before.nextLeaf, FREE_LEAVES_PER_ENTRY * entries) * _LEAF_MILLIS;
            if (grownUntil > max) revert LeafRateLimitExceeded(grownUntil, max);

            _rateLimitState = RateLimitState(
                gas,
                nextLeaf,
                uint56(busyUntil),
                uint48(grownUntil),
                before.postingGwei + _postingGwei()
            );
        }
    }

    /// @dev A lower bound of what this transaction costs its sender.
    function _postingGwei() private view returns (uint56) {
        unchecked {
            uint256 gas = Math.max(MIN_POSTING_GAS, TRANSACTION_GAS + MIN_GAS_PER_BYTE * msg.data.length);
            return uint56((gas * Math.min(tx.gasprice, MAX_GAS_PRICE)) / 1 gwei);
        }
    }

    /// @dev Resets the counters to `state`. `busyUntil` is kept, because nodes have already done that work.
    /// `grownUntil` is cleared, so that one invalid batch cannot use up a week's budget of new leaves.
    function _countFrom(LedgerState memory state) internal {
        (_rateLimitState.gas, _rateLimitState.nextLeaf, _rateLimitState.grownUntil) = (state.gas, state.nextLeaf, 0);
    }
}
