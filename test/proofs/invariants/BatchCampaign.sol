// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {CalldataOpening} from "../../../contracts/layer2/CalldataSegments.sol";
import {FraudProof} from "../../../contracts/layer2/IRollup.sol";
import {BatchContext} from "../../../contracts/layer2/libraries/LedgerAuthority.sol";
import {LedgerLeaves as Leaf, Leaves} from "../../../contracts/layer2/libraries/LedgerLeaves.sol";
import {LedgerQueue} from "../../../contracts/layer2/libraries/LedgerQueue.sol";
import {LedgerTransaction as Tx} from "../../../contracts/layer2/libraries/LedgerTransaction.sol";
import {LedgerWork} from "../../../contracts/layer2/libraries/LedgerWork.sol";
import {Batch} from "../../../contracts/layer2/types/Batch.sol";
import {LedgerState} from "../../../contracts/layer2/types/Ledger.sol";
import {StateTree} from "../support/StateTree.sol";
import {LedgerCampaign} from "./LedgerCampaign.sol";

/// @notice Builds valid and invalid batches, and true and forged fraud proofs for them. It decides whether a segment is
/// valid by running the state transition itself, without the verifier.
abstract contract BatchCampaign is LedgerCampaign {
    using Leaf for bytes;

    enum Forgery {
        None,
        Balance,
        Work,
        NextLeaf,
        SkippedEntries,
        FailedTransaction
    }

    enum Status {
        Canonical,
        RolledBack,
        Discarded
    }

    /// @dev A segment of a batch, with the states that the poster claims before and after it.
    /// @param leaves The encoded leaves of `before`.
    /// @param forgery How `claimed` differs from the true state, or `None` if the segment is valid.
    struct Claim {
        LedgerState before;
        LedgerState claimed;
        bytes leaves;
        bytes body;
        Forgery forgery;
    }

    /// @dev A batch that was posted.
    /// @param parent The parent's index in `_records`.
    /// @param queueTo The number of L1 queue entries that are consumed after the batch.
    /// @param leaves The encoded leaves of the batch's state.
    /// @param isInvalid True if one of the batch's own segments is invalid.
    /// @param hasInvalidAncestor True if the batch descends from an invalid one.
    /// @param removedAt When the batch stopped being canonical.
    struct Record {
        Batch batch;
        Claim[] claims;
        uint256 parent;
        uint256 queueTo;
        bytes leaves;
        bool isInvalid;
        bool hasInvalidAncestor;
        Status status;
        uint256 removedAt;
    }

    /// @dev The meter allows this many L1 queue entries of any kind in one segment.
    uint256 private constant MAX_SEGMENT_ENTRIES = 3;

    Record[] internal _records;
    bytes[] internal _entries;
    /// @dev The most leaves that any state has had. An entry can name a leaf that a rollback has since removed.
    uint256 private _maxLeaves = 3;

    /// @dev Adds a record for a child of `_records[parent]`, which consumes either all waiting entries or none.
    function _draft(uint256 parent, address poster, bool servesQueue, bool forges) internal returns (Record storage) {
        Record storage previous = _records[parent];
        Record storage record = _records.push();
        record.parent = parent;
        record.hasInvalidAncestor = previous.isInvalid || previous.hasInvalidAncestor;

        Batch storage batch = record.batch;
        batch.number = previous.batch.number + 1;
        batch.parent = previous.batch.batchHash();
        batch.poster = poster;
        _stamp(batch);
        record.queueTo = servesQueue ? _entries.length : previous.batch.state.queue;
        if (record.queueTo < _entries.length) batch.queueTime = uint64(_queuedAt(record.queueTo) - 1);

        _addSegments(record, forges);
        batch.segments = uint32(record.claims.length);
        batch.data = keccak256(abi.encodePacked(_segmentHashes(record)));
        return record;
    }

    function _stamp(Batch storage batch) internal {
        batch.time = uint64(block.timestamp);
        batch.queueTime = uint64(block.timestamp);
        batch.postedAt = uint64(block.timestamp);
        batch.blockNumber = uint64(block.number);
    }

    /// @dev Changes one part of a proof, so that a valid segment would appear invalid if that part were not verified.
    function _forgeProof(FraudProof memory proof) internal {
        CalldataOpening memory opening = abi.decode(proof.opening, (CalldataOpening));
        uint256 part = _draw(6);
        if (part == 0) opening.body = hex"00";
        else if (part == 1) opening.claimed = ~opening.claimed;
        else if (part == 2) _inflateBalance(proof.witness.leaves);
        else if (part == 3 && proof.witness.entries.length != 0) {
            proof.witness.entries[0] = abi.encodePacked(uint64(0), uint8(LedgerQueue.FORCED), address(0));
        } else {
            ++proof.before.work;
            if (part == 4) ++proof.parent.state.work;
        }
        proof.opening = abi.encode(opening);
    }

    function _proofOf(Record storage record, uint256 segment) internal view returns (FraudProof memory proof) {
        Claim storage claim = record.claims[segment];
        proof.batch = record.batch;
        proof.parent = _records[record.parent].batch;
        proof.segment = segment;
        proof.before = claim.before;

        CalldataOpening memory opening;
        opening.segmentHashes = _segmentHashes(record);
        if (segment != 0) opening.bodyHashBefore = keccak256(record.claims[segment - 1].body);
        opening.body = claim.body;
        opening.claimed = claim.claimed.stateHash();
        proof.opening = abi.encode(opening);

        Leaves memory leaves = _leavesBefore(claim);
        proof.witness.indices = leaves.indices;
        proof.witness.leaves = leaves.leaves;
        proof.witness.siblings = StateTree.multiproof(leaves.leaves.length);
        proof.witness.entries = _entriesOf(claim);
    }

    /// @dev Returns the segments in the format that `postBatch` takes.
    function _encodeSegments(Record storage record) internal view returns (bytes memory data) {
        for (uint256 i = 0; i < record.claims.length; ++i) {
            Claim storage claim = record.claims[i];
            if (i != 0) data = bytes.concat(data, claim.before.stateHash());
            data = abi.encodePacked(data, uint16(claim.body.length), claim.body);
        }
    }

    function _queuedAt(uint256 entry) internal view returns (uint256) {
        return LedgerQueue.queuedAt(_entries[entry]);
    }

    /// @dev Each segment continues from the state that the previous one claims, even if that state is forged.
    function _addSegments(Record storage record, bool forges) private {
        record.batch.state = _records[record.parent].batch.state;
        bytes[] memory leaves = abi.decode(_records[record.parent].leaves, (bytes[]));
        bool isLast = false;
        while (!isLast) {
            uint256 waiting = record.queueTo - record.batch.state.queue;
            uint256 entries = Math.min(waiting, 1 + _draw(MAX_SEGMENT_ENTRIES));
            isLast = entries == waiting && !_oneIn(3);
            Forgery forgery = Forgery.None;
            if (forges && (isLast ? !record.isInvalid : _oneIn(2))) {
                forgery = Forgery(1 + _draw(uint256(type(Forgery).max)));
            }
            leaves = _addSegment(record, leaves, entries, forgery);
        }
        record.leaves = abi.encode(leaves);
    }

    function _addSegment(
        Record storage record,
        bytes[] memory leaves,
        uint256 entries,
        Forgery forgery
    ) private returns (bytes[] memory next) {
        Claim storage claim = record.claims.push();
        claim.before = record.batch.state;
        claim.leaves = abi.encode(leaves);
        claim.body = _drawBody(leaves, forgery == Forgery.SkippedEntries ? 0 : entries);
        if (forgery == Forgery.FailedTransaction) {
            // Leaf 0 is always empty, so this settlement fails.
            claim.body = abi.encodePacked(uint8(entries), uint8(Tx.SESSION_SETTLE), uint32(0));
        }

        LedgerState memory state;
        (state, next) = _run(record, claim);
        if (state.work >= LedgerWork.FORBIDDEN && forgery != Forgery.FailedTransaction) {
            // Like a sequencer, the poster leaves out a transaction that fails.
            claim.body = abi.encodePacked(claim.body[0]);
            (state, next) = _run(record, claim);
        }
        bytes32 trueHash = state.stateHash();
        state.work &= ~uint64(LedgerWork.FORBIDDEN);
        state.queue = uint64(claim.before.queue + entries);
        if (forgery == Forgery.Work) ++state.work;
        if (forgery == Forgery.NextLeaf) {
            ++state.nextLeaf;
            next = _resized(next, next.length + 1);
        }
        if (forgery == Forgery.Balance) {
            _inflateBalance(next);
            state.root = StateTree.rootOf(next);
        }

        claim.claimed = state;
        record.batch.state = state;
        _maxLeaves = Math.max(_maxLeaves, next.length);
        if (state.stateHash() == trueHash) return next;
        claim.forgery = forgery;
        record.isInvalid = true;
    }

    /// @dev Returns a body that consumes `entries`, and sometimes also has a transaction that needs no signature.
    function _drawBody(bytes[] memory leaves, uint256 entries) private returns (bytes memory body) {
        body = hex"00";
        if (_oneIn(2)) {
            Segment memory segment = _drawSegment(leaves, _oneIn(2) ? Tx.SESSION_TIMEOUT : Tx.SESSION_SETTLE);
            if (segment.entries.length == 0) body = segment.body;
        }
        body[0] = bytes1(uint8(entries));
    }

    function _inflateBalance(bytes[] memory leaves) private {
        bytes memory leaf = leaves[_any(leaves, Leaf.BALANCE)];
        if (_kindOf(leaf) == Leaf.BALANCE) leaf.add(Leaf.AMOUNT, _amount(1e6));
    }

    /// @dev Returns the true state and leaves after a segment.
    function _run(
        Record storage record,
        Claim storage claim
    ) private view returns (LedgerState memory state, bytes[] memory leaves) {
        bytes[] memory entries = _entriesOf(claim);
        BatchContext memory context;
        context.time = record.batch.time;
        context.queueTime = record.batch.queueTime;
        // `Transition` counts the entries from the start of the segment.
        context.queueTo = record.queueTo - claim.before.queue;
        (Leaves memory result, ) = _transition.execute(_leavesBefore(claim), context, claim.body, entries);
        leaves = _resized(result.leaves, result.next + 2);
        state.root = StateTree.rootOf(leaves);
        state.nextLeaf = uint32(result.next);
        state.queue = uint64(claim.before.queue + entries.length);
        state.work = uint64(result.work);
    }

    /// @dev Returns every leaf that a segment can read or append.
    function _leavesBefore(Claim storage claim) private view returns (Leaves memory leaves) {
        leaves = _witness(_resized(abi.decode(claim.leaves, (bytes[])), _maxLeaves + 2 * MAX_SEGMENT_ENTRIES));
        leaves.next = claim.before.nextLeaf;
        leaves.work = claim.before.work;
    }

    function _entriesOf(Claim storage claim) private view returns (bytes[] memory entries) {
        entries = new bytes[](uint8(claim.body[0]));
        for (uint256 i = 0; i < entries.length; ++i) entries[i] = _entries[claim.before.queue + i];
    }

    function _segmentHashes(Record storage record) private view returns (bytes32[] memory hashes) {
        hashes = new bytes32[](record.claims.length);
        for (uint256 i = 0; i < hashes.length; ++i) {
            Claim storage claim = record.claims[i];
            hashes[i] = keccak256(abi.encode(claim.claimed.stateHash(), keccak256(claim.body)));
        }
    }

    function _resized(bytes[] memory leaves, uint256 length) private pure returns (bytes[] memory resized) {
        resized = new bytes[](length);
        for (uint256 i = 0; i < length && i < leaves.length; ++i) resized[i] = leaves[i];
    }
}
