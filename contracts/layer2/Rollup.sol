// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {AccessManaged} from "@openzeppelin/contracts/access/manager/AccessManaged.sol";
import {Address} from "@openzeppelin/contracts/utils/Address.sol";
import {EIP712} from "@openzeppelin/contracts/utils/cryptography/EIP712.sol";
import {IGateway} from "../crosschain/IGateway.sol";
import {IValidatorRegistry} from "../validators/IValidatorRegistry.sol";
import {CalldataSegments} from "./CalldataSegments.sol";
import {L1Queue} from "./L1Queue.sol";
import {IBatchData} from "./IBatchData.sol";
import {FraudProof, Head, IRollup, RollupParams} from "./IRollup.sol";
import {PosterBonds} from "./PosterBonds.sol";
import {IRollupVerifier} from "./IRollupVerifier.sol";
import {BatchRateLimiter} from "./BatchRateLimiter.sol";
import {BatchCertificate} from "./libraries/BatchCertificate.sol";
import {BatchContext} from "./libraries/LedgerAuthority.sol";
import {Halt, MovesHalts} from "./libraries/MovesHalts.sol";
import {Batch, BatchClaim, DataMode} from "./types/Batch.sol";
import {LedgerState} from "./types/Ledger.sol";

/// @title Rollup
/// @notice Accepts layer 2 batches, verifies fraud proofs and tracks finality. See `IRollup` and
/// `docs/specification/rollup-settlement.md`.
contract Rollup is IRollup, L1Queue, PosterBonds, BatchRateLimiter, EIP712 {
    using MovesHalts for Halt[];

    /// @notice Maximum number of seconds by which a batch's timestamp can be behind the timestamp of the block in which
    /// it is posted.
    uint256 public constant MAX_CLOCK_LAG = 15 minutes;
    /// @notice Age in seconds at which an L1 queue entry is overdue and batches must consume it.
    uint256 public constant FORCED_AFTER = 1 hours;
    /// @notice Maximum number of segments in a blob. Each segment occupies 64 field elements.
    uint256 public constant SEGMENTS_PER_BLOB = 64;
    /// @notice Minimum number of blocks between `commitProof` and the matching `proveFraud`.
    uint256 public constant PROOF_DELAY_BLOCKS = 2;
    /// @notice A halt of game moves must be announced at least this many seconds plus one challenge window before it
    /// starts.
    uint256 public constant HALT_NOTICE = 1 days;

    /// @inheritdoc IRollup
    uint256 public immutable OPEN_SECONDS;
    /// @inheritdoc IRollup
    IGateway public immutable GATEWAY;
    /// @inheritdoc IRollup
    IRollupVerifier public immutable VERIFIER;
    /// @inheritdoc IRollup
    CalldataSegments public immutable CALLDATA_SEGMENTS;
    /// @inheritdoc IRollup
    IBatchData public immutable BLOB_SEGMENTS;

    Halt[] private _halts;
    mapping(uint256 number => bytes32) private _batchHashes;
    /// @inheritdoc IRollup
    mapping(bytes32 commitment => uint256) public committedAt;
    /// @inheritdoc IRollup
    mapping(bytes32 batchHash => bool) public isCertified;
    /// @inheritdoc IRollup
    mapping(bytes32 batchHash => bool) public isProvenInvalid;
    /// @dev Number of the latest batch when `freeze` was called, or 0 if it was not. No batch is posted afterwards, so
    /// `_batchHashes` keeps the hashes of the batches that the freeze discarded.
    uint256 private _latestBeforeFreeze;

    constructor(
        address authority,
        IGateway gateway,
        IRollupVerifier verifier,
        CalldataSegments calldataSegments,
        IBatchData blobSegments,
        RollupParams memory params
    )
        AccessManaged(authority)
        L1Queue(params.rates)
        PosterBonds(params.bond, params.challengeSeconds)
        BatchRateLimiter(params.rates, params.challengeSeconds)
        EIP712("COS GameNet", "1")
    {
        if (params.openSeconds == 0) revert WindowTooShort(0, 1);
        OPEN_SECONDS = params.openSeconds;
        GATEWAY = gateway;
        VERIFIER = verifier;
        CALLDATA_SEGMENTS = calldataSegments;
        BLOB_SEGMENTS = blobSegments;

        Batch memory beginning;
        beginning.state.nextLeaf = 1;
        uint64 time = uint64(block.timestamp);
        (beginning.time, beginning.queueTime, beginning.postedAt) = (time, time, time);
        beginning.blockNumber = uint64(block.number);
        bytes32 beginningHash = beginning.batchHash();
        _batchHashes[0] = beginningHash;
        _setLatest(beginning, 0, false);
        _countFrom(beginning.state);
        emit BatchPosted(0, beginningHash);
    }

    /// @inheritdoc IRollup
    function postBatch(BatchClaim calldata claim, bytes calldata segments) external returns (bytes32 batchHash) {
        Head memory latest = _latest();
        _requirePostable(latest, claim);
        (uint32 count, bytes32 data) = CALLDATA_SEGMENTS.commit(segments, claim.state.stateHash());
        _charge(claim.state, claim.state.queue - latest.queue, count, 0);
        return _append(latest, claim, DataMode.Calldata, count, data);
    }

    /// @inheritdoc IRollup
    function postBlobs(BatchClaim calldata claim, uint32 segments) external returns (bytes32 batchHash) {
        Head memory latest = _latest();
        _requirePostable(latest, claim);
        (uint256 blobs, bytes32 data) = _blobs();
        uint256 max = blobs * SEGMENTS_PER_BLOB;
        if (segments == 0 || segments > max) revert SegmentsOutOfRange(segments, max);
        _charge(claim.state, claim.state.queue - latest.queue, segments, blobs);
        return _append(latest, claim, DataMode.Blobs, segments, data);
    }

    /// @inheritdoc IRollup
    function certify(Batch calldata batch, uint64 epoch, uint256 signers, bytes calldata signatures) external {
        bytes32 batchHash = _requireCanonical(batch);
        uint64 validUntil = GATEWAY.epochValidUntil(epoch);
        if (block.timestamp > validUntil) revert CertificateFromOldEpoch(epoch, validUntil);
        address registry = GATEWAY.registry();
        if (registry == address(0) || !IValidatorRegistry(registry).isAccountable(epoch)) {
            revert IValidatorRegistry.EpochNotAccountable(epoch);
        }
        bytes32 digest = certificateDigest(batchHash, batch.number, epoch);
        BatchCertificate.requireQuorum(GATEWAY.signersOf(epoch), digest, signers, signatures);
        isCertified[batchHash] = true;
        emit BatchCertified(batch.number, batchHash, epoch);
    }

    /// @inheritdoc IRollup
    function commitProof(bytes32 commitment) external {
        if (committedAt[commitment] == 0) committedAt[commitment] = block.number;
        emit ProofCommitted(commitment, msg.sender);
    }

    /// @inheritdoc IRollup
    function proveFraud(FraudProof calldata proof) external {
        // Check
        Batch calldata batch = proof.batch;
        bytes32 batchHash = _requireCanonical(batch);
        if (_isFinal(batch)) revert BatchIsFinal(batch.number);
        bytes32 parentHash = proof.parent.batchHash();
        if (parentHash != batch.parent) revert WrongParent(parentHash, batch.parent);
        if (_isValid(proof)) revert BatchIsValid(batch.number, proof.segment);
        _requireCommitment(keccak256(abi.encode(batchHash, proof.segment, proof.witness, proof.prover, proof.salt)));

        // Effect
        isProvenInvalid[batchHash] = true;
        (uint256 reward, uint256 burned) = _takeBond(batch.poster, proof.prover);
        // Measure inactivity from the parent, so that repeatedly posting invalid batches cannot delay a freeze.
        uint256 since = _servedAt(proof.parent.number, proof.parent.postedAt);
        bool overdue = since != 0 && block.timestamp >= since + OPEN_SECONDS + CHALLENGE_SECONDS;
        _setLatest(proof.parent, _head.queueLength, overdue);
        _countFrom(proof.parent.state);
        emit FraudProven(batch.number, batchHash, batch.poster, proof.prover, reward);
        if (overdue) emit RollupFrozen(proof.parent.number, parentHash);

        // Interaction
        Address.sendValue(payable(BURNED), burned);
    }

    /// @inheritdoc IRollup
    function freeze(Batch calldata last, Batch calldata next) external {
        // Check
        Head memory latest = _head;
        if (latest.frozen) revert RollupIsFrozen();
        uint256 at = _openAt(latest) + CHALLENGE_SECONDS;
        if (block.timestamp < at) revert FreezeTooEarly(at);
        bytes32 lastHash = _requireFinal(last);
        if (last.number != latest.number) {
            _requireCanonical(next);
            if (next.number != last.number + 1 || _isFinal(next)) revert NotTheLastFinal(last.number);
        }

        // Effect
        _latestBeforeFreeze = latest.number;
        _setLatest(last, latest.queueLength, true);
        _countFrom(last.state);
        emit RollupFrozen(last.number, lastHash);
    }

    /// @inheritdoc IRollup
    function setMovesHalt(uint64 from, uint64 to) external restricted {
        _halts.announce(from, to, block.timestamp + CHALLENGE_SECONDS + HALT_NOTICE);
        emit MovesHaltSet(from, to);
    }

    /// @inheritdoc IRollup
    function withdrawL1QueueFees(address payable to) external restricted {
        uint256 amount = address(this).balance - _owed;
        if (amount == 0) revert NothingToWithdraw(address(this));
        emit L1QueueFeesWithdrawn(to, amount);
        Address.sendValue(to, amount);
    }

    /// @inheritdoc IRollup
    function finalState(Batch calldata batch) external view returns (LedgerState memory) {
        _requireFinal(batch);
        return batch.state;
    }

    /// @inheritdoc IRollup
    function head() external view returns (Head memory) {
        return _head;
    }

    /// @inheritdoc IRollup
    function batchHashOf(uint64 number) external view returns (bytes32) {
        // The hashes of rolled-back batches remain in storage above the latest batch number until they are overwritten.
        return number > _head.number ? bytes32(0) : _batchHashes[number];
    }

    /// @inheritdoc IRollup
    function isCanonicalOrDiscarded(bytes32 batchHash, uint64 number) external view returns (bool) {
        return (number <= _head.number || number <= _latestBeforeFreeze) && _batchHashes[number] == batchHash;
    }

    /// @inheritdoc IRollup
    function movesHaltAt(uint64 time) public view returns (Halt memory) {
        // A batch can consume L1 queue entries that were queued up to `MAX_CLOCK_LAG` after its own timestamp.
        return _halts.latest(time + MAX_CLOCK_LAG);
    }

    /// @inheritdoc IRollup
    function certificateDigest(bytes32 batchHash, uint64 number, uint64 epoch) public view returns (bytes32) {
        return BatchCertificate.digest(_domainSeparatorV4(), batchHash, number, epoch);
    }

    /// @inheritdoc IRollup
    function domainSeparator() external view returns (bytes32) {
        return _domainSeparatorV4();
    }

    /// @dev Reverts unless the caller can post `claim` as the next batch. It checks that the rollup is not frozen, the
    /// caller's right to post, the parent batch, the timestamps, and that the required L1 queue entries are consumed.
    /// It does not check the segments or the rate limit.
    function _requirePostable(Head memory latest, BatchClaim calldata claim) private view {
        if (latest.frozen) revert RollupIsFrozen();
        // solhint-disable-next-line avoid-tx-origin
        if (msg.sender != tx.origin || msg.sender.code.length != 0) revert NotPostedDirectly(msg.sender);
        if (!_requireBonded(msg.sender)) {
            uint256 openAt = _openAt(latest);
            if (block.timestamp < openAt) revert PostingNotOpen(msg.sender, openAt);
        }
        bytes32 parent = _batchHashes[latest.number];
        if (claim.parent != parent) revert NotOnTheLatest(claim.parent, parent);
        if (claim.parentBlock != latest.blockNumber) revert WrongParentBlock(claim.parentBlock, latest.blockNumber);

        uint256 clock = claim.time;
        uint256 queueTime = claim.queueTime;
        unchecked {
            // This cannot underflow, because Unix time is far greater than `MAX_CLOCK_LAG` plus `FORCED_AFTER`.
            uint256 min = block.timestamp - MAX_CLOCK_LAG;
            if (latest.time > min) min = latest.time;
            if (clock < min || clock > block.timestamp) revert BatchTimeOutOfRange(clock, min, block.timestamp);
            if (queueTime > clock) revert QueueTimeTooLate(queueTime, clock);
            _requireQueueServed(latest, claim.state.queue, queueTime, clock - FORCED_AFTER);
        }
    }

    /// @dev Reverts unless a batch consumes the required L1 queue entries. `queue` is the total number of entries
    /// consumed after the batch. The batch must consume every entry queued at or before `queueTime`. It must also
    /// consume every overdue entry (see `FORCED_AFTER`), up to `MAX_FORCED` entries per batch.
    ///
    /// `queueTime` must be at least `min`, which is one hour before the batch's timestamp. If the first unconsumed
    /// entry was queued at or before `min`, the bound is instead one second before that entry was queued. Without a
    /// lower bound, a poster could prevent game timeouts from ever taking effect.
    function _requireQueueServed(Head memory latest, uint256 queue, uint256 queueTime, uint256 min) private view {
        if (queue < latest.queue || queue > latest.queueLength) {
            revert QueueOutOfRange(queue, latest.queue, latest.queueLength);
        }
        if (queue != latest.queueLength) {
            uint256 queuedAt = _queuedAt(queue);
            bool due = queuedAt + FORCED_AFTER <= block.timestamp && queue - latest.queue < MAX_FORCED;
            if (due || queuedAt <= queueTime) revert QueueSkipped(queue, queuedAt);
            if (queuedAt <= min) min = queuedAt - 1;
        }
        if (queueTime < min) revert QueueTimeTooEarly(queueTime, min);
    }

    /// @dev Returns when posting opens to all bonded accounts: `OPEN_SECONDS` after the latest batch, or after the
    /// oldest unconsumed entry's `queuedAt` plus `delayOf`, whichever is earlier. Reverts before the first batch.
    function _openAt(Head memory latest) private view returns (uint256 since) {
        since = _servedAt(latest.number, latest.postedAt);
        if (since == 0) revert RollupNotLaunched();
        if (latest.queue != latest.queueLength) {
            uint256 reachedAt = _queuedAt(latest.queue) + delayOf[latest.queue];
            if (reachedAt < since) since = reachedAt;
        }
        since += OPEN_SECONDS;
    }

    /// @dev Returns the time from which poster inactivity is measured. For batch 0, this is the time of the first L1
    /// queue entry (zero if there is none), so that deployment alone does not start the countdown.
    function _servedAt(uint256 number, uint256 postedAt) private view returns (uint256) {
        return number == 0 ? _queuedAt(0) : postedAt;
    }

    function _append(
        Head memory latest,
        BatchClaim calldata claim,
        DataMode mode,
        uint32 segments,
        bytes32 data
    ) private returns (bytes32 batchHash) {
        Batch memory batch = Batch({
            number: latest.number + 1,
            parent: claim.parent,
            state: claim.state,
            time: claim.time,
            queueTime: claim.queueTime,
            postedAt: uint64(block.timestamp),
            blockNumber: uint64(block.number),
            poster: msg.sender,
            mode: mode,
            segments: segments,
            data: data
        });
        batchHash = batch.batchHash();
        _batchHashes[batch.number] = batchHash;
        _setLatest(batch, latest.queueLength, false);
        emit BatchPosted(batch.number, batchHash);
    }

    function _latest() private view returns (Head memory) {
        uint256 word;
        assembly ("memory-safe") {
            word := sload(_head.slot)
        }
        return
            Head({
                number: uint40(word),
                time: uint40(word >> 40),
                queue: uint40(word >> 80),
                postedAt: uint40(word >> 120),
                blockNumber: uint40(word >> 160),
                queueLength: uint40(word >> 200),
                frozen: word >> 240 != 0
            });
    }

    /// @dev Stores `batch` as the latest batch in `_head`. It writes the packed slot once, because writing each field
    /// separately would cost 1,000 more gas per batch.
    function _setLatest(Batch memory batch, uint256 queueLength, bool frozen) private {
        uint256 word = batch.number | (uint256(batch.time) << 40) | (uint256(batch.state.queue) << 80);
        word |= (uint256(batch.postedAt) << 120) | (uint256(batch.blockNumber) << 160) | (queueLength << 200);
        if (frozen) word |= 1 << 240;
        assembly ("memory-safe") {
            sstore(_head.slot, word)
        }
    }

    /// @dev Returns the number of blobs in the current transaction, and the keccak256 of their concatenated versioned
    /// hashes.
    function _blobs() private view returns (uint256 count, bytes32 data) {
        assembly ("memory-safe") {
            let free := mload(0x40)
            for {
                let hash := blobhash(0)
            } hash {
                hash := blobhash(count)
            } {
                mstore(add(free, mul(count, 32)), hash)
                count := add(count, 1)
            }
            data := keccak256(free, mul(count, 32))
        }
    }

    function _requireCommitment(bytes32 commitment) private view {
        uint256 made = committedAt[commitment];
        if (made == 0) revert NoCommitment(commitment);
        uint256 provableFrom = made + PROOF_DELAY_BLOCKS;
        if (block.number < provableFrom) revert CommitmentTooYoung(commitment, provableFrom);
    }

    /// @dev Re-executes the challenged segment, and returns true if it produces the state that the batch claims.
    /// Reverts if the proof's starting state, opening or witness does not match the posted data, so a malformed proof
    /// cannot make a valid segment appear invalid.
    function _isValid(FraudProof calldata proof) private view returns (bool) {
        (Batch calldata batch, uint256 segment) = (proof.batch, proof.segment);
        if (segment >= batch.segments) revert SegmentOutOfRange(segment, batch.segments);
        bytes32 before = proof.before.stateHash();
        if (segment == 0) {
            bytes32 expected = proof.parent.state.stateHash();
            if (before != expected) revert WrongStateBefore(before, expected);
        }
        IBatchData source = batch.mode == DataMode.Blobs ? BLOB_SEGMENTS : CALLDATA_SEGMENTS;
        (bytes memory body, bytes32 claimed) = source.open(
            batch.data,
            batch.segments,
            segment,
            before,
            batch.state.stateHash(),
            proof.opening
        );
        _requireEntries(proof.before.queue, proof.witness.entries);
        (LedgerState memory stateAfter, ) = VERIFIER.execute(proof.before, _contextOf(batch), body, proof.witness);
        return stateAfter.stateHash() == claimed;
    }

    function _contextOf(Batch calldata batch) private view returns (BatchContext memory) {
        return
            BatchContext({
                time: batch.time,
                queueTime: batch.queueTime,
                queueTo: batch.state.queue,
                movesHalt: movesHaltAt(batch.time),
                separator: _domainSeparatorV4()
            });
    }

    function _requireCanonical(Batch calldata batch) private view returns (bytes32 batchHash) {
        batchHash = batch.batchHash();
        if (batch.number > _head.number || _batchHashes[batch.number] != batchHash) {
            revert NotCanonical(batch.number, batchHash);
        }
    }

    function _requireFinal(Batch calldata batch) private view returns (bytes32 batchHash) {
        batchHash = _requireCanonical(batch);
        if (!_isFinal(batch)) revert BatchNotFinal(batch.number, batch.postedAt + CHALLENGE_SECONDS);
    }

    function _isFinal(Batch calldata batch) private view returns (bool) {
        return block.timestamp >= batch.postedAt + CHALLENGE_SECONDS;
    }
}
