// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {Witness} from "../../../contracts/layer2/IRollupVerifier.sol";
import {RollupVerifier} from "../../../contracts/layer2/RollupVerifier.sol";
import {LedgerLeaves as Leaf, Leaves} from "../../../contracts/layer2/libraries/LedgerLeaves.sol";
import {LedgerQueue} from "../../../contracts/layer2/libraries/LedgerQueue.sol";
import {LedgerTransaction as Tx} from "../../../contracts/layer2/libraries/LedgerTransaction.sol";
import {LedgerWork} from "../../../contracts/layer2/libraries/LedgerWork.sol";
import {VaultEntry} from "../../../contracts/layer2/libraries/VaultEntry.sol";
import {LedgerState} from "../../../contracts/layer2/types/Ledger.sol";
import {VM} from "../support/Cheats.sol";
import {StateTree} from "../support/StateTree.sol";
import {AnyMoveRules, Transition} from "../support/Transition.sol";
import {LedgerCampaign} from "./LedgerCampaign.sol";

/// @notice Fuzzes the layer 2 state transition with every transaction type, and replays some of the transactions in
/// `RollupVerifier` with true and forged witnesses.
contract TransitionCampaign is LedgerCampaign {
    using Leaf for bytes;

    RollupVerifier private _verifier;
    uint256[3] private _deposited;
    /// @dev Bit `k` is set once a transaction of type `k` has been applied.
    uint256 private _appliedKinds;

    function transact(uint256 seed) external action(seed) {
        bytes[] memory leaves = _leaves;
        for (uint256 i = 0; i < 3; ++i) leaves = _transact(leaves, 1 + _draw(Tx.GIVE_SEAT));
    }

    function play(uint256 seed) external action(seed) {
        bytes[] memory leaves = _leaves;
        for (uint256 i = 0; i < 3; ++i) leaves = _transact(leaves, _playKind(leaves));
        VM.warp(block.timestamp + _draw(_oneIn(4) ? 3 hours : 2 minutes));
    }

    /// @notice Makes a deposit, or one of the transactions that others depend on.
    function prepare(uint256 seed) external action(seed) {
        bytes[] memory leaves = _leaves;
        if (_oneIn(4) && !_isFull()) {
            uint32 balance = _any(leaves, Leaf.BALANCE);
            _deposit(_anyActor(), balance, uint32(_draw(2)), uint128(_amount(1e6)));
        } else if (_oneIn(2)) _transact(_transact(leaves, Tx.GRANT_KEY), Tx.TRANSFER);
        else _transact(_transact(leaves, Tx.ITEM_OFFER), Tx.ITEM_BUY);
    }

    /// @notice Executes a transaction with a changed byte or a changed length.
    function corrupt(uint256 seed) external action(seed) {
        if (_isFull()) return;
        bytes[] memory leaves = _leaves;
        Segment memory segment = _drawSegment(leaves, 1 + _draw(Tx.GIVE_SEAT));
        if (segment.entries.length == 0) segment.body = _corrupted(segment.body, 1);
        else segment.entries[0] = _corrupted(segment.entries[0], 29);
        (bytes[] memory next, bool isApplied, bytes memory failure) = _execute(leaves, segment);
        // The changed bytes may name a leaf beyond those of the campaign, which a real witness would include.
        if (failure.length != 0 && bytes4(failure) == Leaf.LeafMissing.selector) return;
        _conclude(leaves, next, segment, isApplied, failure);
    }

    function verify(uint256 seed) external action(seed) {
        bytes[] memory leaves = _leaves;
        Segment memory segment = _drawSegment(leaves, _oneIn(3) ? _playKind(leaves) : 1 + _draw(Tx.GIVE_SEAT));
        (bytes[] memory next, bool isApplied, ) = _execute(leaves, segment);
        bytes32 root = StateTree.rootOf(leaves);
        _check(_replay(root, leaves, segment) == StateTree.rootOf(next), "ROLLUP-3: The verifier finds the true root");
        _reach(isApplied, "the verifier replays an applied transaction");

        uint256 index = _draw(leaves.length);
        bytes32 original = keccak256(leaves[index]);
        leaves[index] = _oneIn(3) ? leaves[_draw(leaves.length)] : _corrupted(leaves[index], 0);
        if (keccak256(leaves[index]) == original) return;
        _check(_replay(root, leaves, segment) == 0, "ROLLUP-3: The verifier rejects a forged leaf");
    }

    function _deploy() internal override {
        _transition = new Transition();
        _verifier = new RollupVerifier(_transition.SESSIONS());
        address rules = address(new AnyMoveRules());
        for (uint256 i = 0; i < 5; ++i) _deposit(_actor(i % 3), 0, uint32(i / 3), 1e6);
        _consume(VaultEntry.ofItems(LedgerQueue.ITEM_DEPOSIT, _actor(0), 1, ITEM_ID, 50));
        _consume(VaultEntry.ofItems(LedgerQueue.ALLOW, _actor(1), 3, ITEM_ID, 50));
        _deposited[ITEMS] = 100;
        for (uint32 asset = 0; asset < 2; ++asset) _consume(VaultEntry.ofGame(GAME_ID, rules, asset, 500, 100_000));
        _consume(VaultEntry.ofMarket(0, ITEM_ID, 0, 1_000, 250));
    }

    /// @dev The properties are checked after every transaction, in `_conclude`.
    function _checkState() internal override {}

    function _finish() internal override {
        for (uint256 kind = 1; kind <= Tx.GIVE_SEAT; ++kind) {
            _reach((_appliedKinds >> kind) & 1 == 1, string.concat("type ", VM.toString(kind), " is applied"));
        }
    }

    function _transact(bytes[] memory leaves, uint256 kind) private returns (bytes[] memory) {
        if (_isFull()) return leaves;
        Segment memory segment = _drawSegment(leaves, kind);
        (bytes[] memory next, bool isApplied, bytes memory failure) = _execute(leaves, segment);
        _conclude(leaves, next, segment, isApplied, failure);
        if (failure.length == 0) _checkForbidden(leaves, segment, isApplied);
        if (!isApplied) return next;
        _appliedKinds |= 1 << kind;
        _check(segment.isAuthorized || !Tx.isSigned(kind), "A stranger cannot act for an account");
        _checkSpending(leaves, next, segment);
        return next;
    }

    function _conclude(
        bytes[] memory leaves,
        bytes[] memory next,
        Segment memory segment,
        bool isApplied,
        bytes memory failure
    ) private {
        _check(failure.length == 0, "ROLLUP-2: Every input has a result");
        if (!isApplied) {
            bool isSame = leaves.length == next.length;
            for (uint256 i = 0; isSame && i < leaves.length; ++i) isSame = keccak256(leaves[i]) == keccak256(next[i]);
            return _check(isSame, "ROLLUP-2: A rejected transaction changes nothing");
        }
        _store(leaves, next);
        _countBurn(segment);
        uint256[3] memory totals = [0, 0, _burnedItems];
        for (uint256 i = 0; i < next.length; ++i) {
            (uint256 asset, uint256 amount) = _valueOf(next, i);
            if (amount != 0) totals[asset] += amount;
        }
        _check(totals[0] == _deposited[0] && totals[1] == _deposited[1], "ROLLUP-1: Each asset is conserved");
        _check(totals[ITEMS] == _deposited[ITEMS], "ROLLUP-1: Items are conserved, unless they are burned");
    }

    function _checkForbidden(bytes[] memory leaves, Segment memory segment, bool isApplied) private {
        Leaves memory witness = _witness(leaves);
        (Leaves memory next, ) = _transition.execute(witness, _context(segment), segment.body, segment.entries);
        bool isForbidden = next.work >= LedgerWork.FORBIDDEN;
        _check(
            isForbidden == (segment.entries.length == 0 && !isApplied),
            "WORK-2: Only a posted transaction that is not applied makes the state forbidden"
        );
        _reach(isForbidden, "a posted transaction is not applied");
    }

    function _checkSpending(bytes[] memory leaves, bytes[] memory next, Segment memory segment) private {
        uint256 spent = 0;
        for (uint256 i = 0; i < leaves.length; ++i) {
            if (_kindOf(leaves[i]) != Leaf.BALANCE) continue;
            (uint256 had, uint256 has) = (leaves[i].get(Leaf.AMOUNT), next[i].get(Leaf.AMOUNT));
            if (has >= had) continue;
            _check(leaves[i].get(Leaf.HOLDER) == segment.account, "Only the sender's balances can fall");
            spent += had - has;
        }
        if (segment.slot == 0) return;
        uint256 owner = leaves[segment.account].get(Leaf.OWNER);
        _check(next[segment.account].get(Leaf.OWNER) == owner, "ROLLUP-12: A key cannot change the owner");
        uint256 budget = leaves[segment.account].get(Leaf.KEY_BUDGET);
        _check(next[segment.account].get(Leaf.KEY_BUDGET) + spent <= budget, "ROLLUP-12: A key spends only its budget");
        _reach(spent != 0, "a session key spends");
    }

    function _deposit(address to, uint32 balance, uint32 asset, uint128 amount) private {
        _deposited[asset] += amount;
        _consume(VaultEntry.ofAsset(to, balance, asset, amount));
    }

    function _consume(bytes memory entry) private {
        bytes[] memory leaves = _leaves;
        Segment memory segment = _entrySegment(abi.encodePacked(uint64(block.timestamp), entry));
        (bytes[] memory next, , ) = _execute(leaves, segment);
        _store(leaves, next);
    }

    /// @dev Changes one byte of `data`, or its length. The first `kept` bytes stay as they are.
    function _corrupted(bytes memory data, uint256 kept) private returns (bytes memory) {
        if (data.length == kept || _oneIn(4)) return abi.encodePacked(data, uint8(_draw(13)), new bytes(_draw(70)));
        uint256 at = kept + _draw(data.length - kept);
        if (_oneIn(3)) return data.slice(0, at);
        data = bytes.concat(data);
        data[at] ^= bytes1(uint8(1 << _draw(8)));
        return data;
    }

    /// @dev Returns the root after a segment according to the verifier, or zero if the verifier reverts.
    function _replay(bytes32 root, bytes[] memory leaves, Segment memory segment) private view returns (bytes32) {
        LedgerState memory state = LedgerState(root, uint32(leaves.length - 2), 0, 0);
        Witness memory witness;
        (witness.indices, witness.leaves, witness.entries) = (_witness(leaves).indices, leaves, segment.entries);
        witness.siblings = StateTree.multiproof(leaves.length);
        try _verifier.execute(state, _context(segment), segment.body, witness) returns (
            LedgerState memory next,
            uint256[] memory
        ) {
            return next.root;
        } catch {
            return 0;
        }
    }
}
