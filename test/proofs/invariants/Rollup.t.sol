// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Math} from "@openzeppelin/contracts/utils/math/Math.sol";
import {IGateway} from "../../../contracts/crosschain/IGateway.sol";
import {CalldataSegments} from "../../../contracts/layer2/CalldataSegments.sol";
import {CertificateSlashing} from "../../../contracts/layer2/CertificateSlashing.sol";
import {FraudProof, Head, RollupParams, WorkRates} from "../../../contracts/layer2/IRollup.sol";
import {Rollup} from "../../../contracts/layer2/Rollup.sol";
import {RollupVerifier} from "../../../contracts/layer2/RollupVerifier.sol";
import {LedgerLeaves as Leaf} from "../../../contracts/layer2/libraries/LedgerLeaves.sol";
import {LedgerTransaction as Tx} from "../../../contracts/layer2/libraries/LedgerTransaction.sol";
import {VaultEntry} from "../../../contracts/layer2/libraries/VaultEntry.sol";
import {Batch, BatchClaim} from "../../../contracts/layer2/types/Batch.sol";
import {IValidatorRegistry} from "../../../contracts/validators/IValidatorRegistry.sol";
import {VM} from "../support/Cheats.sol";
import {SignerSetStandIn} from "../support/SignerSetStandIn.sol";
import {OpenAuthority} from "../support/StandIns.sol";
import {AnyMoveRules, Transition} from "../support/Transition.sol";
import {BatchCampaign} from "./BatchCampaign.sol";

/// @notice Fuzzes `Rollup` with the real verifier and `CertificateSlashing`. The first actor is an honest sequencer.
/// The others also post invalid batches, and the last of them is not a sequencer. The campaign itself acts as the
/// vault. Every run ends with a freeze, after which all bonds, rewards and fees must be able to leave.
/// @dev Forged states are well formed, and no batch uses blobs, reaches a rate limit or rolls back to batch 0. The
/// slashes that `CertificateSlashing` asks for are only counted.
contract RollupCampaign is BatchCampaign {
    /// @dev The bond is odd, so that its halves are rounded.
    uint128 private constant BOND = 1 ether + 1;
    uint32 private constant CHALLENGE_SECONDS = 1 days;
    /// @dev This is shorter than `FORCED_AFTER`, so that a freeze can discard batches without a flood of the L1 queue.
    uint32 private constant OPEN_SECONDS = 10 minutes;
    uint256 private constant FORCED_AFTER = 1 hours;
    uint256 private constant SETUP_BATCHES = 3;
    /// @dev This is more than the work of any segment of the campaign that calls no rules.
    uint32 private constant CALL_GAS = 100_000;
    uint256 private constant SIGNERS = 4;
    uint64 private constant EPOCH = 1;
    /// @dev The offset of the transaction in a forced entry. It follows the time, the kind and the sender.
    uint256 private constant FORCED_HEADER_BYTES = 29;
    address private constant BURNED = address(0xdead);
    address payable private constant RECEIVER = payable(address(0xd000));

    Rollup private _rollup;
    CertificateSlashing private _slashing;
    SignerSetStandIn private _validators;
    /// @dev The index in `_records` of each canonical batch.
    uint256[] private _chain;
    bool private _isFrozen;
    /// @dev In half of the runs, a watcher keeps invalid batches from becoming final. Otherwise most batches would soon
    /// have an invalid ancestor, and an honest validator would have nothing to certify.
    bool private _hasWatcher;
    mapping(address poster => uint256) private _bondOf;
    mapping(address poster => bool) private _isLeaving;
    mapping(address poster => uint256) private _lastPostOf;
    mapping(address prover => uint256) private _rewardOf;
    uint256 private _fees;
    uint256 private _burned;
    uint256 private _paidOut;

    function enqueue(uint256 seed) external action(seed) {
        if (_oneIn(4)) _deposit(_anyActor());
        else _forceTransaction();
    }

    /// @notice Posts a batch that is usually invalid, often between two valid ones.
    function post(uint256 seed) external action(seed) {
        if (_records.length == SETUP_BATCHES) _hasWatcher = _oneIn(2);
        // A proof freezes the rollup if the parent is old, so a recent parent keeps most runs going.
        if (!_oneIn(8)) _post(_actor(0), !_oneIn(3), false);
        if (_oneIn(2)) _forceTransaction();
        address poster = _actor(1 + _draw(ACTORS - 1));
        _post(poster, !_oneIn(4), !_oneIn(4));
        if (_oneIn(3)) _post(_oneIn(2) ? poster : _actor(0), true, false);
        if (_oneIn(4)) {
            _deposit(_anyActor());
            _post(poster, true, true);
        }
        if (_oneIn(6)) _announceLeaving(poster);
    }

    /// @notice Challenges recent batches with true and forged proofs, and then the latest invalid batch.
    function challenge(uint256 seed) external action(seed) {
        for (uint256 i = 0; i < 3; ++i) {
            Record storage recent = _recentRecord();
            _prove(recent, _draw(recent.claims.length), !_oneIn(4), _oneIn(8));
        }
        _proveLatestFraud();
    }

    function certify(uint256 seed) external action(seed) {
        if (!_oneIn(3)) _validators.publish(uint64(block.timestamp + _draw(2 hours)));
        _certify(_recentRecord());
        if (_oneIn(2)) _report(_recentRecord());
        if (!_oneIn(4)) return;
        bool isSlashed = _slash(bytes32(_draw(type(uint256).max)), uint64(_draw(_chain.length + 2)));
        _check(isSlashed, "The signer of a batch that was never posted can be slashed");
    }

    function manageFunds(uint256 seed) external action(seed) {
        address poster = _actor(1 + _draw(ACTORS - 1));
        if (_isLeaving[poster] && _oneIn(2)) _warpTo(_lastPostOf[poster] + CHALLENGE_SECONDS - _draw(2));
        if (_oneIn(6)) _announceLeaving(poster);
        if (_oneIn(3)) _payBond(poster);
        for (uint256 i = 0; i < ACTORS; ++i) _withdrawBond(_actor(i));
        _withdrawReward(_anyActor());
        if (_oneIn(3)) _withdrawFees();
    }

    /// @notice Lets time pass, often until the latest batch is final or one second before. It occasionally freezes.
    function wait(uint256 seed) external action(seed) {
        if (_records.length > 20 && _oneIn(3)) _stallAndFreeze();
        else if (_oneIn(4)) _warpTo(_finalAt(_latest()) - _draw(2));
        else _warpTo(block.timestamp + _draw(_oneIn(2) ? 20 minutes : 3 hours));
    }

    function _deploy() internal override {
        _transition = new Transition();
        address[] memory signers = new address[](SIGNERS);
        for (uint256 i = 0; i < SIGNERS; ++i) signers[i] = VM.addr(i + 1);
        _validators = new SignerSetStandIn(signers);
        _deployRollup();
        _slashing = new CertificateSlashing(IValidatorRegistry(address(_validators)), _rollup);

        Record storage genesis = _records.push();
        genesis.batch.state.nextLeaf = 1;
        genesis.leaves = abi.encode(_leaves);
        _stamp(genesis.batch);
        _chain.push(0);

        // Batch 1 opens the L1 queue.
        _payBond(_actor(0));
        _post(_actor(0), true, false);
        for (uint256 i = 0; i < 3; ++i) _deposit(_actor(i));
        _enqueueAsVault(VaultEntry.ofGame(GAME_ID, address(new AnyMoveRules()), 0, 500, CALL_GAS));
        _post(_actor(0), true, false);
        require(_chain.length == SETUP_BATCHES);
    }

    function _checkState() internal override {
        _checkFunds();
        Head memory head = _rollup.head();
        Batch storage latest = _latest().batch;
        _check(
            _rollup.batchHashOf(head.number) == latest.batchHash() && head.frozen == _isFrozen,
            "A proof rolls back to the parent, and freezes the rollup exactly if the parent is too old"
        );
        _check(
            head.queue == latest.state.queue && head.queueLength == _entries.length,
            "ROLLUP-5: A rollback returns the consumed entries to the L1 queue"
        );
        for (uint256 i = 0; i < _records.length; ++i) {
            Record storage record = _records[i];
            uint256 canonicalUntil = record.status == Status.Canonical ? block.timestamp : record.removedAt;
            (bool isFinal, ) = address(_rollup).staticcall(abi.encodeCall(_rollup.finalState, (record.batch)));
            if (canonicalUntil >= _finalAt(record)) _check(isFinal, "ROLLUP-3: A final batch never changes");
            else _check(!isFinal, "ROLLUP-3: Only a batch that outlasts its challenge window is final");
        }
    }

    function _finish() internal override {
        if (_oneIn(4)) {
            // Proving this batch invalid freezes the rollup, or is one second too early for that.
            _warpTo(_finalAt(_latest()) + OPEN_SECONDS - _draw(2));
            _post(_actor(1), true, true);
        }
        if (_oneIn(2)) _proveLatestFraud();
        _stallAndFreeze();
        for (uint256 i = 0; i < _records.length; ++i) _report(_records[i]);

        for (uint256 i = 0; i < ACTORS; ++i) _announceLeaving(_actor(i));
        _warpTo(block.timestamp + CHALLENGE_SECONDS);
        for (uint256 i = 0; i < ACTORS; ++i) {
            _withdrawBond(_actor(i));
            _withdrawReward(_actor(i));
        }
        _withdrawFees();
        _check(address(_rollup).balance == 0, "ROLLUP-6: In the end, all bonds, rewards and fees can leave");
    }

    function _deployRollup() private {
        RollupParams memory params = RollupParams(BOND, CHALLENGE_SECONDS, OPEN_SECONDS, WorkRates(1, 1, 1, 1_000, 1));
        address authority = address(new OpenAuthority());
        RollupVerifier verifier = new RollupVerifier(_transition.SESSIONS());
        CalldataSegments segments = new CalldataSegments();
        _rollup = new Rollup(authority, IGateway(address(_validators)), verifier, segments, segments, params);
        _rollup.setVault(address(this));
        _rollup.setL1QueueGasPrice(1);
        for (uint256 i = 0; i < ACTORS - 1; ++i) _rollup.setSequencer(_actor(i), true);
    }

    function _deposit(address to) private {
        _enqueueAsVault(VaultEntry.ofAsset(to, 0, 0, 1e6));
    }

    function _enqueueAsVault(bytes memory content) private {
        bytes memory entry = abi.encodePacked(uint64(block.timestamp), content);
        _enqueue(address(this), _rollup.depositPrice(), abi.encodeCall(_rollup.enqueue, (content)), entry);
    }

    function _forceTransaction() private {
        bytes[] memory leaves = abi.decode(_latest().leaves, (bytes[]));
        Segment memory segment = _drawSegment(leaves, _oneIn(3) ? 1 + _draw(Tx.WITHDRAW) : _playKind(leaves));
        if (segment.entries.length == 0) return;
        bytes memory entry = segment.entries[0];
        address sender = address(bytes20(Leaf.slice(entry, FORCED_HEADER_BYTES - 20, 20)));
        bytes memory transaction = Leaf.slice(entry, FORCED_HEADER_BYTES, entry.length - FORCED_HEADER_BYTES);
        _enqueue(sender, _rollup.forcePrice(transaction), abi.encodeCall(_rollup.force, (transaction)), entry);
    }

    function _enqueue(address sender, uint256 fee, bytes memory data, bytes memory entry) private {
        VM.deal(sender, sender.balance + fee);
        if (!_send(sender, address(_rollup), fee, data)) return;
        _entries.push(entry);
        _fees += fee;
    }

    function _post(address poster, bool servesQueue, bool forges) private {
        if (_bondOf[poster] == 0 && !_oneIn(8)) _payBond(poster);
        VM.roll(block.number + 1);
        Record storage record = _draft(_chain[_chain.length - 1], poster, servesQueue, forges);
        Batch storage batch = record.batch;
        uint64 parentBlock = _latest().batch.blockNumber;
        BatchClaim memory claim = BatchClaim(batch.parent, parentBlock, batch.state, batch.time, batch.queueTime);
        bool ok = _send(
            poster,
            address(_rollup),
            0,
            abi.encodeCall(_rollup.postBatch, (claim, _encodeSegments(record)))
        );
        _checkPost(poster, batch.state.queue, ok);
        if (!ok) return _records.pop();
        _chain.push(_records.length - 1);
        _lastPostOf[poster] = block.timestamp;
    }

    function _checkPost(address poster, uint256 queue, bool ok) private {
        bool isSequencer = poster != _actor(ACTORS - 1);
        if (_bondOf[poster] == 0 || _isLeaving[poster]) {
            _check(!ok, "ROLLUP-6: Only a poster whose bond is locked can post");
        } else if (queue < _entries.length && block.timestamp >= _queuedAt(queue) + FORCED_AFTER) {
            _check(!ok, "ROLLUP-5: No batch skips an overdue entry");
        } else {
            bool mayPost = !_isFrozen && (isSequencer || block.timestamp >= _openAt());
            _check(ok == mayPost, "Until a freeze, a sequencer can always post, and others can once posting is open");
        }
        _reach(ok && !isSequencer, "an account that is not a sequencer posts");
    }

    /// @dev Proves an invalid segment of the latest invalid batch, often just as its challenge window ends.
    function _proveLatestFraud() private {
        uint256 number = _chain.length - 1;
        while (number != 0 && !_records[_chain[number]].isInvalid) --number;
        if (number == 0) return;
        Record storage record = _records[_chain[number]];
        if (_oneIn(4)) _warpTo(_finalAt(record) - _draw(2));
        _prove(record, _invalidSegmentOf(record), false, _oneIn(8));
    }

    /// @dev Has the watcher, if there is one, prove the first invalid batch that would be final at `time`.
    function _watchUntil(uint256 time) private {
        for (uint256 number = 0; _hasWatcher && number < _chain.length; ++number) {
            Record storage record = _records[_chain[number]];
            if (record.isInvalid && _finalAt(record) <= time) _prove(record, _invalidSegmentOf(record), false, false);
        }
    }

    function _invalidSegmentOf(Record storage record) private returns (uint256 segment) {
        segment = _draw(record.claims.length);
        while (record.claims[segment].forgery == Forgery.None) segment = (segment + 1) % record.claims.length;
    }

    /// @dev Submits a fraud proof. If `isRushed`, its commitment is missing or too young.
    function _prove(Record storage record, uint256 segment, bool isForged, bool isRushed) private {
        FraudProof memory proof = _proofOf(record, segment);
        if (isForged) _forgeProof(proof);
        proof.prover = _anyActor();
        proof.salt = bytes32(_draw(type(uint256).max));
        if (!isRushed || _oneIn(2)) {
            bytes32 batchHash = proof.batch.batchHash();
            _rollup.commitProof(keccak256(abi.encode(batchHash, segment, proof.witness, proof.prover, proof.salt)));
        }
        VM.roll(block.number + (isRushed ? 1 : 2));
        bool ok = _send(_anyActor(), address(_rollup), 0, abi.encodeCall(_rollup.proveFraud, (proof)));
        if (isRushed) _check(!ok, "A proof needs a commitment that is two blocks old");
        else _checkProof(record, record.claims[segment], isForged, ok);
        if (!ok) return;
        _reach(segment != 0, "a segment other than the first is proven invalid");
        _rollBack(record, proof.prover);
    }

    function _checkProof(Record storage record, Claim storage claim, bool isForged, bool ok) private {
        bool isCanonical = record.status == Status.Canonical;
        bool isOpen = isCanonical && block.timestamp < _finalAt(record);
        if (claim.forgery == Forgery.None) {
            _check(!ok, "ROLLUP-3: A valid segment is never proven invalid");
            _reach(isOpen && isForged, "a valid segment is challenged with a forged proof");
            bool callsRules = claim.claimed.work >= claim.before.work + CALL_GAS;
            _reach(isOpen && !isForged && callsRules, "a valid call to a game is challenged");
            return;
        }
        _check(ok || isForged || !isOpen, "ROLLUP-3: An invalid batch can be proven throughout its challenge window");
        _check(!ok || isCanonical, "Only a canonical batch can be proven invalid");
        _reach(ok && claim.forgery == Forgery.Balance, "a forged balance is proven");
        _reach(ok && claim.forgery == Forgery.Work, "a forged work counter is proven");
        _reach(ok && claim.forgery == Forgery.NextLeaf, "a forged leaf counter is proven");
        _reach(ok && claim.forgery == Forgery.SkippedEntries, "a skipped entry is proven");
        _reach(ok && claim.forgery == Forgery.FailedTransaction, "a failed transaction is proven");
        _reach(ok && block.timestamp + 1 == _finalAt(record), "a proof arrives in the last second");
        _reach(isCanonical && !isForged && block.timestamp == _finalAt(record), "a proof is one second late");
        _reach(!isCanonical && !isForged, "a removed batch is challenged");
    }

    function _rollBack(Record storage record, address prover) private {
        address poster = record.batch.poster;
        uint256 bond = _bondOf[poster];
        _bondOf[poster] = 0;
        _rewardOf[prover] += bond / 2;
        _burned += bond - bond / 2;
        _reach(bond == 0, "a proof finds the bond already slashed");
        _reach(bond != 0 && _isLeaving[poster], "a leaving poster is slashed");
        _reach(_latest().batch.poster != poster, "a proof removes another poster's batch");

        _truncate(record.batch.number - 1, Status.RolledBack);
        _isFrozen = block.timestamp >= _finalAt(_latest()) + OPEN_SECONDS;
        _reach(_isFrozen, "a proof freezes the rollup");
    }

    /// @dev Stops posting until the rollup can be frozen. Often, the last batches leave an entry waiting, so that they
    /// are not final by then.
    function _stallAndFreeze() private {
        _watchUntil(type(uint256).max);
        if (!_isFrozen && _oneIn(2)) {
            _post(_actor(0), true, false);
            _deposit(_anyActor());
            _warpTo(block.timestamp + OPEN_SECONDS + 1 + _draw(30 minutes));
            _post(_actor(0), false, false);
            _post(_actor(1), false, _oneIn(2));
        }
        uint256 freezeAt = _openAt() + CHALLENGE_SECONDS;
        _warpTo(freezeAt - 1);
        _freeze(_lastFinal());
        _warpTo(freezeAt);
        _freeze(_draw(_chain.length));
        _freeze(_lastFinal());
    }

    function _freeze(uint256 number) private {
        Batch memory last = _records[_chain[number]].batch;
        Batch memory next = _records[_chain[Math.min(number + 1, _chain.length - 1)]].batch;
        bool ok = _send(_anyActor(), address(_rollup), 0, abi.encodeCall(_rollup.freeze, (last, next)));
        _check(
            ok == (!_isFrozen && block.timestamp >= _openAt() + CHALLENGE_SECONDS && number == _lastFinal()),
            "ROLLUP-7: Exactly a stalled rollup can be frozen, at its last final batch"
        );
        if (!ok) return;
        _truncate(number, Status.Discarded);
        _isFrozen = true;
    }

    /// @dev Removes the batches after `number` from the chain.
    function _truncate(uint256 number, Status status) private {
        while (_chain.length > number + 1) {
            Record storage record = _latest();
            record.status = status;
            record.removedAt = block.timestamp;
            _chain.pop();
        }
    }

    /// @dev Submits the signatures of three of the four validators. Occasionally, they are for another batch.
    function _certify(Record storage record) private {
        bytes32 batchHash = record.batch.batchHash();
        bool isMisdirected = _oneIn(8);
        uint256 signers = ((1 << SIGNERS) - 1) ^ (1 << _draw(SIGNERS));
        bytes memory signatures;
        for (uint256 i = 0; i < SIGNERS; ++i) {
            if ((signers >> i) & 1 == 0) continue;
            signatures = bytes.concat(
                signatures,
                _sign(i, isMisdirected ? ~batchHash : batchHash, record.batch.number)
            );
        }
        bool wasCertified = _rollup.isCertified(batchHash);
        bytes memory data = abi.encodeCall(_rollup.certify, (record.batch, EPOCH, signers, signatures));
        bool ok = _send(_anyActor(), address(_rollup), 0, data);
        bool isSetUsable = block.timestamp <= _validators.epochValidUntil(EPOCH) && _validators.isAccountable(EPOCH);
        _check(
            ok == (record.status == Status.Canonical && isSetUsable && !isMisdirected) &&
                _rollup.isCertified(batchHash) == (ok || wasCertified),
            "A certificate needs exactly a canonical batch and a quorum of a valid, accountable set"
        );
    }

    /// @dev Reports a validator that signed a certificate for this batch.
    function _report(Record storage record) private {
        bytes32 batchHash = record.batch.batchHash();
        bool isSlashed = _slash(batchHash, record.batch.number);
        if (!record.isInvalid && !record.hasInvalidAncestor) {
            _check(!isSlashed, "ROLLUP-13: An honest certifier is never slashable");
            _reach(
                record.status == Status.Discarded,
                "the signer of a valid batch that a freeze discarded is reported"
            );
            _reach(_burned != 0 && !_isFrozen, "an honest certifier is reported after a rollback");
        } else if (record.status == Status.RolledBack) {
            _check(isSlashed, "ROLLUP-13: The signer of a proven batch or of a descendant can be slashed");
            _reach(!record.isInvalid, "the signer of a valid descendant is slashed");
            _reach(_rollup.isCertified(batchHash), "the signer of an accepted certificate is slashed");
            _reach(_isFrozen && record.batch.number >= _chain.length, "a signer is slashed beyond the frozen chain");
        } else _check(!isSlashed, "The signer of an invalid batch is not slashable without a proof");
    }

    function _slash(bytes32 batchHash, uint64 number) private returns (bool isSlashed) {
        uint256 signer = _draw(SIGNERS);
        uint256 slashes = _validators.slashesOf(VM.addr(signer + 1));
        bytes memory signature = _sign(signer, batchHash, number);
        bytes memory data = abi.encodeCall(_slashing.proveInvalidCertificate, (batchHash, number, EPOCH, signature));
        _send(_anyActor(), address(_slashing), 0, data);
        return _validators.slashesOf(VM.addr(signer + 1)) > slashes;
    }

    function _payBond(address poster) private {
        if (!_send(poster, address(_rollup), BOND, abi.encodeCall(_rollup.payBond, ()))) return;
        _bondOf[poster] += BOND;
        _isLeaving[poster] = false;
    }

    function _announceLeaving(address poster) private {
        if (_send(poster, address(_rollup), 0, abi.encodeCall(_rollup.announceLeaving, ()))) _isLeaving[poster] = true;
    }

    function _withdrawBond(address poster) private {
        if (!_send(poster, address(_rollup), 0, abi.encodeCall(_rollup.withdrawBond, (RECEIVER)))) return;
        _check(
            block.timestamp >= _lastPostOf[poster] + CHALLENGE_SECONDS,
            "ROLLUP-6: A bond outlasts the challenge window of its poster's last batch"
        );
        _reach(!_isFrozen && _lastPostOf[poster] != 0, "a poster leaves before a freeze");
        _paidOut += _bondOf[poster];
        _bondOf[poster] = 0;
        _isLeaving[poster] = false;
    }

    function _withdrawReward(address prover) private {
        if (!_send(prover, address(_rollup), 0, abi.encodeCall(_rollup.withdraw, (address(0), RECEIVER)))) return;
        _paidOut += _rewardOf[prover];
        _rewardOf[prover] = 0;
    }

    function _withdrawFees() private {
        if (!_send(_actor(0), address(_rollup), 0, abi.encodeCall(_rollup.withdrawL1QueueFees, (RECEIVER)))) return;
        _paidOut += _fees;
        _fees = 0;
    }

    function _checkFunds() private {
        uint256 held = _fees;
        for (uint256 i = 0; i < ACTORS; ++i) {
            address actor = _actor(i);
            held += _bondOf[actor] + _rewardOf[actor];
            _check(
                _rollup.posterOf(actor).bond == _bondOf[actor] && _rollup.owed(actor, address(0)) == _rewardOf[actor],
                "ROLLUP-6: A proof takes only the bond of the batch's poster, and credits half of it to the prover"
            );
        }
        _check(
            address(_rollup).balance == held && BURNED.balance == _burned && RECEIVER.balance == _paidOut,
            "ROLLUP-6: Bonds are conserved"
        );
    }

    /// @dev Returns one of the last batches that were posted, whether or not it is still canonical.
    function _recentRecord() private returns (Record storage) {
        uint256 posted = _records.length - 1;
        return _records[posted - _draw(_oneIn(6) ? posted : Math.min(posted, 4))];
    }

    function _warpTo(uint256 time) private {
        if (time <= block.timestamp) return;
        _watchUntil(time);
        VM.warp(time);
    }

    function _sign(uint256 signer, bytes32 batchHash, uint64 number) private view returns (bytes memory) {
        (bytes32 r, bytes32 vs) = VM.signCompact(signer + 1, _rollup.certificateDigest(batchHash, number, EPOCH));
        return bytes.concat(r, vs);
    }

    function _latest() private view returns (Record storage) {
        return _records[_chain[_chain.length - 1]];
    }

    function _lastFinal() private view returns (uint256 number) {
        number = _chain.length - 1;
        while (number != 0 && block.timestamp < _finalAt(_records[_chain[number]])) --number;
    }

    function _finalAt(Record storage record) private view returns (uint256) {
        return record.batch.postedAt + CHALLENGE_SECONDS;
    }

    /// @dev Returns when posting opens to all bonded accounts.
    function _openAt() private view returns (uint256) {
        Batch storage latest = _latest().batch;
        uint256 since = latest.postedAt;
        if (latest.state.queue < _entries.length) since = Math.min(since, _queuedAt(latest.state.queue));
        return since + OPEN_SECONDS;
    }
}
