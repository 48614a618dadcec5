// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGateway} from "../../../contracts/crosschain/IGateway.sol";
import {IGameAssets} from "../../../contracts/game/IGameAssets.sol";
import {IGameRevenue} from "../../../contracts/game/IGameRevenue.sol";
import {IMarketplace} from "../../../contracts/game/IMarketplace.sol";
import {CalldataSegments} from "../../../contracts/layer2/CalldataSegments.sol";
import {IRollup, RollupParams, WorkRates} from "../../../contracts/layer2/IRollup.sol";
import {LeafProof, VaultParams} from "../../../contracts/layer2/IRollupVault.sol";
import {IRollupVerifier} from "../../../contracts/layer2/IRollupVerifier.sol";
import {Rollup} from "../../../contracts/layer2/Rollup.sol";
import {RollupVault} from "../../../contracts/layer2/RollupVault.sol";
import {LedgerLeaves as Leaf} from "../../../contracts/layer2/libraries/LedgerLeaves.sol";
import {LedgerTransaction as Tx} from "../../../contracts/layer2/libraries/LedgerTransaction.sol";
import {Batch, BatchClaim} from "../../../contracts/layer2/types/Batch.sol";
import {LedgerState} from "../../../contracts/layer2/types/Ledger.sol";
import {Log, VM} from "../support/Cheats.sol";
import {GameStandIn} from "../support/GameStandIn.sol";
import {OpenAuthority, Token} from "../support/StandIns.sol";
import {StateTree} from "../support/StateTree.sol";
import {Transition} from "../support/Transition.sol";
import {LedgerCampaign} from "./LedgerCampaign.sol";

/// @notice Fuzzes `RollupVault` together with `Rollup`. The campaign acts as an honest sequencer, which posts the
/// states that the real transition produces. Every run ends with a freeze, after which all funds must be able to leave.
/// The last actor rejects every payment, except in `_payOwed`.
/// @dev For payouts of game sessions, fees and royalties, the campaign checks how much leaves the vault, but not who
/// receives it.
contract RollupVaultCampaign is LedgerCampaign {
    using Leaf for bytes;

    /// @dev An L1 queue entry. `amount` is the part of a deposit that has not been refunded.
    struct Entry {
        bytes content;
        address receiver;
        uint256 asset;
        uint256 amount;
    }

    uint32 private constant CHALLENGE_SECONDS = 1 days;
    address private constant SEQUENCER = address(0xd000);

    Rollup private _rollup;
    RollupVault private _vault;
    Token private _token;
    GameStandIn private _games;
    address private _hostile;
    Batch[] private _batches;
    /// @dev The encoded leaves after each batch.
    bytes[] private _states;
    Entry[] private _entries;
    uint256 private _consumed;
    bool private _isFrozen;
    mapping(uint256 index => bool) private _isPaid;
    mapping(uint256 index => address) private _fillerOf;

    function deposit(uint256 seed) external action(seed) {
        if (_leaves.length + 2 * (_entries.length - _consumed) >= MAX_LEAVES) return;
        uint256 asset = _draw(3);
        _deposit(_anyActor(), uint32(_draw(_leaves.length - 2)), asset, _amount(asset == ITEMS ? 50 : 1e6));
    }

    /// @notice Posts a batch that consumes all L1 queue entries and has a few transactions.
    function post(uint256 seed) external action(seed) {
        if (_isFrozen || _isFull()) return;
        bytes[] memory leaves = _consumeEntries();
        for (uint256 i = 0; i < 2; ++i) leaves = _transact(leaves, _playKind(leaves));
        uint256[6] memory kinds = [Tx.WITHDRAW, Tx.WITHDRAW, Tx.ITEM_WITHDRAW, Tx.ITEM_BUY, Tx.ITEM_BUY, 0];
        for (uint256 i = 0; i < 2; ++i) {
            uint256 kind = kinds[_draw(kinds.length)];
            if (kind == Tx.ITEM_BUY) {
                leaves = _transact(_transact(leaves, Tx.ITEM_OFFER), Tx.ITEM_BUY);
                kind = Tx.COLLECT_FEES;
            }
            leaves = _transact(leaves, kind == 0 ? 1 + _draw(Tx.GIVE_SEAT) : kind);
        }
        _post(leaves);
        if (_oneIn(2)) _fill(leaves);
    }

    /// @notice Lets time pass, often until a batch becomes final or one second before. It occasionally freezes.
    function wait(uint256 seed) external action(seed) {
        uint256 finalAt = _batches[_batches.length - 1].postedAt + CHALLENGE_SECONDS;
        if (_batches.length > 6 && _oneIn(6)) _freeze();
        else if (finalAt > block.timestamp && _oneIn(2)) VM.warp(finalAt - _draw(2));
        else VM.warp(block.timestamp + _draw(8 hours));
    }

    /// @notice Claims leaves of any batch, whether or not they can be claimed. Most of them are exits.
    function claim(uint256 seed) external action(seed) {
        uint256 number = _oneIn(2) ? _batches.length - 1 : _draw(_batches.length);
        bytes[] memory leaves = abi.decode(_states[number], (bytes[]));
        uint256[4] memory exits = [Leaf.EXIT, Leaf.ITEM_EXIT, Leaf.FEE_EXIT, Leaf.MARKET_EXIT];
        _claim(number, leaves, _any(leaves, Leaf.EXIT), _oneIn(6));
        _claim(number, leaves, _any(leaves, exits[_draw(4)]), _oneIn(6));
        _claim(number, leaves, _draw(leaves.length), _oneIn(6));
    }

    function collect(uint256 seed) external action(seed) {
        _refund(_entries.length - 1 - _draw(_oneIn(2) ? 2 : _entries.length));
        if (_oneIn(3)) _withdrawOwed();
        if (_oneIn(3)) _fill(_leaves);
        if (_oneIn(2)) _payOwed();
    }

    function _deploy() internal override {
        (_transition, _token, _games) = (new Transition(), new Token(), new GameStandIn());
        _hostile = _actor(ACTORS - 1);
        _setRejecting(true);
        _deployRollup(address(new OpenAuthority()));

        // Batch 0 is only a placeholder here, and batch 1 opens the L1 queue.
        _batches.push();
        _states.push(abi.encode(_leaves));
        VM.warp(block.timestamp + 1 hours);
        _post(_leaves);
        for (uint256 i = 0; i < 6; ++i) _deposit(_actor(i % ACTORS), 0, i / ACTORS, 1e6);
        _deposit(_actor(0), 1, ITEMS, 50);
        for (uint32 asset = 0; asset < 2; ++asset) _enqueue(0, abi.encodeCall(_vault.listGame, (GAME_ID, asset)));
        _enqueue(0, abi.encodeCall(_vault.listItem, (ITEM_ID, 0, 0)));
        _post(_consumeEntries());
    }

    function _checkState() internal override {
        uint256[3] memory owed = _retained();
        bytes[] memory leaves = _leaves;
        for (uint256 i = 0; i < leaves.length; ++i) {
            (uint256 asset, uint256 amount) = _valueOf(leaves, i);
            if (amount != 0 && !_isPaid[i]) owed[asset] += amount;
        }
        for (uint256 i = _consumed; i < _entries.length; ++i) owed[_entries[i].asset] += _entries[i].amount;
        for (uint256 asset = 0; asset < 3; ++asset) {
            _check(
                _balanceOf(address(_vault), asset) == owed[asset] + _owedTo(_hostile, asset),
                "ROLLUP-1: The vault holds exactly what it owes"
            );
        }
    }

    function _finish() internal override {
        _freeze();
        bytes[] memory leaves = _leaves;
        uint256 first = _draw(leaves.length);
        for (uint256 i = 0; i < leaves.length; ++i) {
            uint256 index = (first + i) % leaves.length;
            if (!_isPaid[index]) _claim(_batches.length - 1, leaves, index, false);
        }
        for (uint256 i = _consumed; i < _entries.length; ++i) _refund(i);
        if (_oneIn(2)) _payOwed();
        _withdrawOwed();
        uint256[3] memory retained = _retained();
        for (uint256 asset = 0; asset < 3; ++asset) {
            _check(
                _balanceOf(address(_vault), asset) == retained[asset],
                "ROLLUP-7: After a freeze, all funds can leave"
            );
        }
    }

    function _deployRollup(address authority) private {
        RollupParams memory params;
        (params.bond, params.challengeSeconds, params.openSeconds) = (1 ether, CHALLENGE_SECONDS, 1 hours);
        params.rates = WorkRates(1, 1, 1, 1_000, 1);
        CalldataSegments segments = new CalldataSegments();
        _rollup = new Rollup(authority, IGateway(address(0)), IRollupVerifier(address(0)), segments, segments, params);
        VaultParams memory vault;
        (vault.rollup, vault.cos, vault.repaid, vault.repaymentBps) = (_rollup, address(_token), SEQUENCER, 1_000);
        (vault.assets, vault.revenue) = (IGameAssets(address(_games)), IGameRevenue(address(_games)));
        vault.marketplace = IMarketplace(address(_games));
        vault.bnbCap = type(uint128).max;
        vault.cosCap = type(uint128).max;
        _vault = new RollupVault(authority, vault);
        _rollup.setVault(address(_vault));
        _rollup.setSequencer(SEQUENCER, true);
        _rollup.setL1QueueGasPrice(1);
        VM.deal(SEQUENCER, 1 ether);
        require(_send(SEQUENCER, address(_rollup), 1 ether, abi.encodeCall(_rollup.payBond, ())));
    }

    function _deposit(address to, uint32 target, uint256 asset, uint256 amount) private {
        bytes memory data = abi.encodeCall(_vault.deposit, (uint32(asset), uint128(amount), to, target));
        if (asset == 1) _token.mint(_actor(0), amount);
        if (asset == ITEMS) {
            _games.mint(_actor(0), ITEM_ID, amount);
            data = abi.encodeCall(_vault.depositItems, (ITEM_ID, uint64(amount), to, target));
            if (_entries.length > 6 && _oneIn(2)) {
                data = abi.encodeCall(_vault.depositAllowance, (ITEM_ID, uint64(amount), to, target));
            }
        }
        if (!_enqueue((asset == 0 ? amount : 0) + _draw(2), data)) return;
        Entry storage entry = _entries[_entries.length - 1];
        (entry.receiver, entry.asset, entry.amount) = (to, asset, amount);
    }

    /// @dev Calls the vault with `value` plus the L1 queue fee, and records the entry that it adds.
    function _enqueue(uint256 value, bytes memory data) private returns (bool ok) {
        value += _rollup.depositPrice();
        VM.recordLogs();
        ok = _send(_actor(0), address(_vault), value, data);
        Log[] memory logs = VM.getRecordedLogs();
        for (uint256 i = 0; ok && i < logs.length; ++i) {
            if (logs[i].topics[0] != IRollup.L1QueueEntryAdded.selector) continue;
            _entries.push().content = abi.decode(logs[i].data, (bytes));
        }
    }

    function _consumeEntries() private returns (bytes[] memory leaves) {
        leaves = _leaves;
        while (_consumed < _entries.length) leaves = _apply(leaves, _entrySegment(_entries[_consumed++].content));
    }

    function _transact(bytes[] memory leaves, uint256 kind) private returns (bytes[] memory) {
        return _apply(leaves, _drawSegment(leaves, kind));
    }

    function _apply(bytes[] memory leaves, Segment memory segment) private returns (bytes[] memory) {
        (bytes[] memory next, bool isApplied, ) = _execute(leaves, segment);
        if (!isApplied) return leaves;
        _store(leaves, next);
        _countBurn(segment);
        return next;
    }

    /// @dev Posts the state with these leaves. The batch has one empty segment, because nobody challenges it.
    function _post(bytes[] memory leaves) private {
        Batch memory batch;
        (batch.number, batch.poster) = (uint64(_batches.length), SEQUENCER);
        batch.parent = _rollup.batchHashOf(batch.number - 1);
        batch.state = LedgerState(StateTree.rootOf(leaves), uint32(leaves.length - 2), uint64(_consumed), 0);
        batch.time = batch.queueTime = batch.postedAt = uint64(block.timestamp);
        batch.blockNumber = uint64(block.number);
        (batch.segments, batch.data) = _rollup.CALLDATA_SEGMENTS().commit(hex"0000", batch.state.stateHash());
        BatchClaim memory posted = BatchClaim(batch.parent, batch.blockNumber, batch.state, batch.time, batch.time);
        VM.prank(SEQUENCER, SEQUENCER);
        require(_rollup.postBatch(posted, hex"0000") == batch.batchHash());
        _batches.push(batch);
        _states.push(abi.encode(leaves));
    }

    function _freeze() private {
        if (_isFrozen) return;
        VM.warp(block.timestamp + 1 hours + CHALLENGE_SECONDS);
        Batch memory last = _batches[_batches.length - 1];
        _rollup.freeze(last, last);
        _isFrozen = true;
    }

    /// @dev Pays an exit early, as a liquidity provider does.
    function _fill(bytes[] memory leaves) private {
        uint256 index = _any(leaves, Leaf.EXIT);
        bytes memory exit = leaves[index];
        if (_kindOf(exit) != Leaf.EXIT) return;
        (address filler, uint256 asset) = (_actor(_draw(ACTORS - 1)), exit.get(Leaf.EXIT_ASSET));
        uint256 amount = exit.get(Leaf.EXIT_AMOUNT) - exit.get(Leaf.EXIT_FEE);
        _token.mint(filler, amount);
        if (!_send(filler, address(_vault), asset == 0 ? amount : 0, abi.encodeCall(_vault.fillExit, (exit)))) return;
        _check(_fillerOf[index] == address(0) && !_isPaid[index], "ROLLUP-4: An exit is filled at most once");
        _fillerOf[index] = filler;
    }

    /// @dev Claims a leaf of batch `number` in the way that its kind requires. If `isForged`, the last byte is changed.
    function _claim(uint256 number, bytes[] memory leaves, uint256 index, bool isForged) private {
        uint256 kind = _kindOf(leaves[index]);
        if (kind <= Leaf.ACCOUNT || kind == Leaf.FINISHED_SESSION) return;
        (uint256 asset, uint256 amount) = _valueOf(leaves, index);
        address payee = _payeeOf(leaves, index);
        uint256 expected = _worthOf(payee, asset) + amount;
        bool ok = _send(_actor(0), address(_vault), 0, _claimCall(number, leaves, index, isForged));
        _checkClaim(number, kind, _isPaid[index], isForged, ok);
        if (!ok) return;
        _check(payee == address(0) || _worthOf(payee, asset) == expected, "ROLLUP-4: A claim pays its owner in full");
        _isPaid[index] = true;
        _reach(_fillerOf[index] != address(0), "a filler is repaid");
        _reach(payee == _hostile && _owedTo(_hostile, asset) != 0, "a rejected payment is deferred");
        _reach(kind == Leaf.SESSION, "the players of a session escape");
        _reach(kind == Leaf.ITEM_EXIT, "items are withdrawn");
        _reach(kind == Leaf.FEE_EXIT, "a game's fees are withdrawn");
        _reach(kind == Leaf.MARKET_EXIT, "a market's earnings are withdrawn");
    }

    function _checkClaim(uint256 number, uint256 kind, bool isPaid, bool isForged, bool ok) private {
        bool isFinal = block.timestamp >= _batches[number].postedAt + CHALLENGE_SECONDS;
        bool isExit = (kind >= Leaf.EXIT && kind <= Leaf.FEE_EXIT) || kind == Leaf.MARKET_EXIT;
        bool isOpen = isExit || (_isFrozen && number == _batches.length - 1);
        _check(!ok || !isForged, "ROLLUP-4: A forged leaf is never paid");
        _check(!ok || !isPaid, "ROLLUP-4: A leaf is paid at most once");
        _check(!ok || isFinal, "ROLLUP-4: Only a final state pays");
        _check(!ok || isOpen, "ROLLUP-7: Only the frozen state allows an escape");
        _check(ok || isForged || isPaid || !isFinal || !isOpen, "ROLLUP-8: A valid claim never fails");
        _reach(ok && !_isFrozen, "an exit is claimed before a freeze");
        _reach(_isFrozen && !isOpen, "an escape from an outdated state is tried");
    }

    function _refund(uint256 number) private {
        Entry storage entry = _entries[number];
        uint256 expected = _worthOf(entry.receiver, entry.asset) + entry.amount;
        bool ok = _send(_actor(0), address(_vault), 0, abi.encodeCall(_vault.refund, (uint64(number), entry.content)));
        _check(
            ok == (_isFrozen && number >= _consumed && entry.amount != 0) &&
                (!ok || _worthOf(entry.receiver, entry.asset) == expected),
            "ROLLUP-5: Exactly the deposits that a freeze left unconsumed are refunded, once"
        );
        _reach(ok, "a deposit is refunded");
        if (ok) entry.amount = 0;
    }

    /// @dev Sends the payments that the hostile actor has rejected to another account.
    function _withdrawOwed() private {
        _send(_hostile, address(_vault), 0, abi.encodeCall(_vault.withdraw, (address(0), _actor(1))));
        _send(_hostile, address(_vault), 0, abi.encodeCall(_vault.withdraw, (address(_token), _actor(1))));
        _send(_hostile, address(_vault), 0, abi.encodeCall(_vault.withdrawOwedItems, (ITEM_ID, _actor(1))));
    }

    /// @dev Has another account send the hostile actor its deferred payments, which it usually accepts this time.
    function _payOwed() private {
        bool accepts = !_oneIn(4);
        _setRejecting(!accepts);
        for (uint256 asset = 0; asset < 3; ++asset) {
            (uint256 owed, uint256 worth) = (_owedTo(_hostile, asset), _worthOf(_hostile, asset));
            bytes memory data =
                asset == ITEMS
                    ? abi.encodeCall(_vault.payOwedItems, (_hostile, ITEM_ID))
                    : abi.encodeCall(_vault.payOwed, (_hostile, asset == 0 ? address(0) : address(_token)));
            bool ok = _send(_actor(0), address(_vault), 0, data);
            _check(
                _owedTo(_hostile, asset) == (accepts ? 0 : owed) && _worthOf(_hostile, asset) == worth,
                "ROLLUP-4: A deferred payment reaches its owner, or stays owed"
            );
            _reach(ok && asset != ITEMS, "a deferred payment is sent to its owner");
            _reach(ok && asset == ITEMS, "deferred items are sent to their owner");
        }
        _setRejecting(true);
    }

    function _setRejecting(bool rejects) private {
        VM.etch(_hostile, rejects ? bytes(hex"5f5ffd") : bytes(""));
        _token.blockReceiver(rejects ? _hostile : address(0));
    }

    function _claimCall(
        uint256 number,
        bytes[] memory leaves,
        uint256 index,
        bool isForged
    ) private view returns (bytes memory) {
        (Batch memory batch, LeafProof memory proof) = (_batches[number], _prove(leaves, index));
        if (isForged) proof.leaf[proof.leaf.length - 1] ^= 0x01;
        uint256 kind = _kindOf(leaves[index]);
        if (kind == Leaf.EXIT || kind == Leaf.ITEM_EXIT) return abi.encodeCall(_vault.claimExit, (batch, proof));
        if (kind == Leaf.SESSION) return _escapeSessionCall(batch, leaves, proof);
        if (kind > Leaf.ALLOWANCE) return abi.encodeCall(_vault.claimFees, (batch, proof));
        return abi.encodeCall(_vault.escape, (batch, proof, _prove(leaves, leaves[index].get(Leaf.HOLDER))));
    }

    function _escapeSessionCall(
        Batch memory batch,
        bytes[] memory leaves,
        LeafProof memory proof
    ) private view returns (bytes memory) {
        bytes memory session = leaves[proof.index];
        LeafProof[] memory balances = new LeafProof[](session.get(Leaf.JOINED));
        LeafProof[] memory accounts = new LeafProof[](balances.length);
        for (uint256 i = 0; i < balances.length; ++i) {
            balances[i] = _prove(leaves, session.seat(i));
            accounts[i] = _prove(leaves, balances[i].leaf.get(Leaf.HOLDER));
        }
        LeafProof memory game = _prove(leaves, session.get(Leaf.SESSION_GAME));
        return abi.encodeCall(_vault.escapeSession, (batch, proof, game, balances, accounts));
    }

    /// @dev Returns the account that a leaf must be paid to, or zero if the leaf is shared among several accounts.
    function _payeeOf(bytes[] memory leaves, uint256 index) private view returns (address) {
        bytes memory leaf = leaves[index];
        uint256 kind = _kindOf(leaf);
        if (_fillerOf[index] != address(0)) return _fillerOf[index];
        if (kind == Leaf.EXIT) return address(uint160(leaf.get(Leaf.EXIT_RECEIVER)));
        if (kind == Leaf.ITEM_EXIT) return address(uint160(leaf.get(Leaf.EXIT_ITEM_RECEIVER)));
        return kind > Leaf.ALLOWANCE ? address(0) : address(uint160(leaves[leaf.get(Leaf.HOLDER)].get(Leaf.OWNER)));
    }

    /// @dev Returns what stays in the vault for good: the reserve for posting costs, and the items burned on layer 2.
    function _retained() private view returns (uint256[3] memory) {
        (, , uint256 reserve, ) = _vault.postingRepayment();
        return [reserve, 0, _burnedItems];
    }

    function _worthOf(address account, uint256 asset) private view returns (uint256) {
        return _balanceOf(account, asset) + _owedTo(account, asset);
    }

    function _balanceOf(address account, uint256 asset) private view returns (uint256) {
        if (asset == ITEMS) return _games.balanceOf(account, ITEM_ID);
        return asset == 0 ? account.balance : _token.balanceOf(account);
    }

    function _owedTo(address account, uint256 asset) private view returns (uint256) {
        if (asset == ITEMS) return _vault.owedItems(account, ITEM_ID);
        return _vault.owed(account, asset == 0 ? address(0) : address(_token));
    }

    function _prove(bytes[] memory leaves, uint256 index) private pure returns (LeafProof memory proof) {
        (proof.index, proof.leaf) = (uint32(index), bytes.concat(leaves[index]));
        (, proof.siblings) = StateTree.prove(leaves, index);
    }
}
