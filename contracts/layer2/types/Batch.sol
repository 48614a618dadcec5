// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerState} from "./Ledger.sol";

/// @notice Where a batch's segments are published: in the posting transaction's calldata, or in its EIP-4844 blobs.
enum DataMode {
    Calldata,
    Blobs
}

/// @notice The header of a posted batch. The rollup stores only `keccak256(abi.encode(batch))`, so functions that need
/// a batch take the whole struct.
/// @param number The batch number. Batch 0 is created at deployment, and posted batches start at 1.
/// @param parent Hash of the previous batch.
/// @param state The state that the poster claims after the last segment.
/// @param time The layer 2 timestamp of the batch, in Unix seconds.
/// @param queueTime The batch consumes all L1 queue entries that were queued up to this Unix time.
/// @param postedAt Timestamp of the block in which the batch was posted.
/// @param blockNumber Number of that block.
/// @param poster The account that posted the batch. Its bond is slashed if the batch is invalid.
/// @param mode Whether the segments are in calldata or in blobs.
/// @param segments Number of segments.
/// @param data Commitment to the segments: the keccak256 of all segment hashes (calldata), or of all versioned hashes
/// (blobs).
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

/// @notice The fields of a new batch that the poster supplies. The rollup fills in the rest.
/// @param parent Hash of the latest batch, which the new batch extends.
/// @param parentBlock Number of the block in which the parent was posted. It lets a node find every batch by walking
/// back from the latest one, without querying logs.
/// @param state The state that the poster claims after the batch.
/// @param time The layer 2 timestamp of the batch, in Unix seconds.
/// @param queueTime The batch consumes all L1 queue entries that were queued up to this Unix time.
struct BatchClaim {
    bytes32 parent;
    uint64 parentBlock;
    LedgerState state;
    uint64 time;
    uint64 queueTime;
}

// The kind byte of an L1 queue entry that holds a forced transaction. `LedgerQueue` lists the other kinds.
uint256 constant FORCED_ENTRY = 3;

/// @notice What the rollup stores for an L1 queue entry. The entry's full bytes are in the `L1QueueEntryAdded` event.
/// @param queueHash Head of the hash chain over all entries up to and including this one. See `nextQueueHash`.
/// @param queuedAt Unix time at which the entry was queued. This is also the first field of the entry's bytes.
struct StoredL1QueueEntry {
    bytes27 queueHash;
    uint40 queuedAt;
}

/// @dev Extends the L1 queue's hash chain by one entry. The chain starts at zero. It lets a node verify all entries of
/// a batch by reading only two stored hashes.
function nextQueueHash(bytes27 before, bytes32 entryHash) pure returns (bytes27) {
    return bytes27(keccak256(abi.encode(before, entryHash)));
}

using {batchHash} for Batch global;

/// @dev Computes `keccak256(abi.encode(batch))` in assembly, which saves 600 gas per posted batch. In memory, the
/// struct's third word is a pointer to `state`.
function batchHash(Batch memory batch) pure returns (bytes32 hash) {
    assembly ("memory-safe") {
        let words := mload(0x40)
        mcopy(words, batch, 64)
        mcopy(add(words, 64), mload(add(batch, 64)), 128)
        mcopy(add(words, 192), add(batch, 96), 256)
        hash := keccak256(words, 448)
    }
}
