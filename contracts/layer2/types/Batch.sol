// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerState} from "./Ledger.sol";

/// @notice Location of a batch's segments.
enum DataMode {
    Calldata,
    Blobs
}

/// @notice A batch as it was posted. Layer 1 stores only its hash, keccak256(abi.encode(batch)), so callers pass the
/// whole batch.
/// @param number Numbered from 1; 0 is the initial batch.
/// @param parent Hash of the previous batch.
/// @param state Claimed state after its last segment.
/// @param time The clock of layer 2, in Unix seconds.
/// @param queueTime Time up to which it consumes all queued entries.
/// @param postedAt Unix seconds of the block in which it was posted.
/// @param blockNumber Number of that block.
/// @param poster Account whose bond covers it.
/// @param mode Location of its segments.
/// @param segments Number of segments.
/// @param data Calldata: keccak256 of all segment hashes. Blobs: keccak256 of all versioned hashes.
struct Batch {
    uint64 number;
    bytes32 parent;
    LedgerState state;
    uint64 time;
    uint64 queueTime;
    uint64 postedAt;
    uint64 blockNumber;
    address poster;
    DataMode mode;
    uint32 segments;
    bytes32 data;
}

/// @notice The part of a batch that its poster supplies.
/// @param parent Hash of the latest batch, on which it builds.
/// @param parentBlock Block of that batch: so every batch can be found from the latest one backwards, without logs.
/// @param state Claimed state after the batch.
/// @param time Its clock.
/// @param queueTime Time up to which it consumes all queued entries.
struct BatchClaim {
    bytes32 parent;
    uint64 parentBlock;
    LedgerState state;
    uint64 time;
    uint64 queueTime;
}

/// @notice An entry of the queue, as stored on layer 1.
/// @param queueHash Hash of the queue up to this entry (`nextQueueHash`).
/// @param queuedAt Unix seconds; also the first field of the entry.
struct QueuedEntry {
    bytes27 queueHash;
    uint40 queuedAt;
}

/// @dev Hash of the queue after one more entry; zero before the first. With this chain a follower verifies all entries
/// of a batch by two stored hashes.
function nextQueueHash(bytes27 before, bytes32 entryHash) pure returns (bytes27) {
    return bytes27(keccak256(abi.encode(before, entryHash)));
}

using {batchHash} for Batch global;

/// @dev keccak256(abi.encode(batch)) in assembly: the compiler's encoding costs 600 gas more for each posted batch. The
/// third word points to the state.
function batchHash(Batch memory batch) pure returns (bytes32 hash) {
    assembly ("memory-safe") {
        let words := mload(0x40)
        mcopy(words, batch, 64)
        mcopy(add(words, 64), mload(add(batch, 64)), 128)
        mcopy(add(words, 192), add(batch, 96), 256)
        hash := keccak256(words, 448)
    }
}
