// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "../../game/IGame.sol";
import {GameCall, Rules} from "../../game/libraries/GameCall.sol";
import {LedgerAuthority, Step} from "./LedgerAuthority.sol";
import {LedgerLeafContext} from "./LedgerLeafContext.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerResult} from "./LedgerResult.sol";
import {MovesHalts} from "./MovesHalts.sol";

/// @title Sessions of games on the ledger
/// @notice Twin of `protocol/layer2/transition/sessions.ts`.
library LedgerSessions {
    using LedgerAuthority for Step;
    using LedgerLeaves for Leaves;
    using LedgerLeaves for bytes;

    uint256 internal constant MAX_PLAYERS = 8;
    uint256 internal constant MIN_MOVE_SECONDS = 1 hours;
    uint256 internal constant MAX_LIFE_SECONDS = 90 days;
    uint256 internal constant MIN_MOVES_IN_LIFE = 100;
    uint256 private constant WAITING = 0;
    uint256 private constant RUNNING = 1;
    uint256 private constant BPS = 10_000;

    function open(Step memory step) internal pure returns (uint256) {
        uint256[8] memory v = step.transaction.values;
        (bool isBalance, bytes memory balance) = step.leaves.ofKind(v[0], LedgerLeaves.BALANCE);
        (bool isGame, bytes memory game) = step.leaves.ofKind(v[1], LedgerLeaves.GAME);
        if (!isBalance || !isGame) return LedgerResult.WRONG_LEAF;
        bytes memory account = step.leaves.at(balance.get(LedgerLeaves.HOLDER));
        if (game.get(LedgerLeaves.GAME_ASSET) != balance.get(LedgerLeaves.ASSET)) return LedgerResult.WRONG_LEAF;
        if (!_mayShow(step, v[7], balance)) return LedgerResult.WRONG_LEAF;
        if (v[3] < 2 || v[3] > MAX_PLAYERS) return LedgerResult.WRONG_TERMS;
        if (v[4] < MIN_MOVE_SECONDS || v[5] < MIN_MOVES_IN_LIFE * v[4] || v[5] > MAX_LIFE_SECONDS)
            return LedgerResult.WRONG_TERMS;
        uint256 available = balance.get(LedgerLeaves.AMOUNT);
        if (v[2] > available) return LedgerResult.WRONG_AMOUNT;
        uint256 at = step.transaction.at;
        if (at == 0 && !step.leaves.hasRoom(1)) return LedgerResult.TREE_FULL;
        if (at != 0 && !_isFree(step.leaves, at)) return LedgerResult.WRONG_LEAF;
        if (!step.mayAct(balance.get(LedgerLeaves.HOLDER), 0, LedgerAuthority.GAMES, v[1]))
            return LedgerResult.NOT_AUTHORIZED;

        bytes32 opening = _openingOf(balance.get(LedgerLeaves.HOLDER), account, step.transaction.data);
        // Also a forced transaction uses a nonce here, so that no two sessions have the same opening.
        if (step.lastNonce == LedgerAuthority.ANY_NONCE) step.lastNonce = account.get(LedgerLeaves.NONCE);
        step.advance(account);
        balance.set(LedgerLeaves.AMOUNT, available - v[2]);
        _create(step, opening);
        return LedgerResult.APPLIED;
    }

    function join(Step memory step) internal view returns (uint256) {
        uint256[8] memory v = step.transaction.values;
        (bool isSession, bytes memory session) = step.leaves.ofKind(v[0], LedgerLeaves.SESSION);
        (bool isBalance, bytes memory balance) = step.leaves.ofKind(v[1], LedgerLeaves.BALANCE);
        if (!isSession || !isBalance) return LedgerResult.WRONG_LEAF;
        bytes memory game = step.leaves.at(session.get(LedgerLeaves.SESSION_GAME));
        uint256 refusal = _seat(step, session, balance, game);
        if (refusal != LedgerResult.APPLIED) return refusal;
        if (session.itemsOf().length != 0) {
            session = abi.encodePacked(session, LedgerLeafContext.idOf(step.leaves, v[2]));
            step.leaves.put(v[0], session);
        }
        if (session.get(LedgerLeaves.JOINED) == session.get(LedgerLeaves.PLAYERS)) _start(step, v[0], session, game);
        return LedgerResult.APPLIED;
    }

    /// @dev Removes a player before the session is full; later players move up.
    function leave(Step memory step) internal pure returns (uint256) {
        uint256[8] memory v = step.transaction.values;
        (bool isSession, bytes memory session) = step.leaves.ofKind(v[0], LedgerLeaves.SESSION);
        if (!isSession) return LedgerResult.WRONG_LEAF;
        uint256 joined = session.get(LedgerLeaves.JOINED);
        if (session.get(LedgerLeaves.PHASE) != WAITING || v[1] >= joined) return LedgerResult.WRONG_PHASE;
        bytes memory balance = step.leaves.at(session.seat(v[1]));
        bytes memory account = step.leaves.at(balance.get(LedgerLeaves.HOLDER));
        uint256 game = session.get(LedgerLeaves.SESSION_GAME);
        if (!step.mayAct(balance.get(LedgerLeaves.HOLDER), 0, LedgerAuthority.GAMES, game))
            return LedgerResult.NOT_AUTHORIZED;

        step.advance(account);
        _credit(balance, session.get(LedgerLeaves.STAKE));
        if (joined == 1) {
            step.leaves.clear(v[0]);
            return LedgerResult.APPLIED;
        }
        for (uint256 i = v[1]; i + 1 < joined; ++i) session.setSeat(i, session.seat(i + 1));
        session.setSeat(joined - 1, 0);
        session.set(LedgerLeaves.JOINED, joined - 1);
        if (session.itemsOf().length != 0) {
            uint256 later = 32 * (joined - 1 - v[1]);
            uint256 end = session.length - later;
            step.leaves.put(v[0], abi.encodePacked(session.slice(0, end - 32), session.slice(end, later)));
        }
        return LedgerResult.APPLIED;
    }

    function play(Step memory step) internal view returns (uint256) {
        uint256[8] memory v = step.transaction.values;
        (bool isSession, bytes memory session) = step.leaves.ofKind(v[0], LedgerLeaves.SESSION);
        if (!isSession) return LedgerResult.WRONG_LEAF;
        bytes memory game = step.leaves.at(session.get(LedgerLeaves.SESSION_GAME));
        if (session.get(LedgerLeaves.PHASE) != RUNNING || v[1] >= session.get(LedgerLeaves.PLAYERS)) {
            return LedgerResult.WRONG_PHASE;
        }
        uint256 holder = step.leaves.at(session.seat(v[1])).get(LedgerLeaves.HOLDER);
        uint256 clock = _gameTime(step, step.clock);
        if (clock > session.get(LedgerLeaves.DEADLINE) || clock > session.get(LedgerLeaves.ENDS_BY)) {
            return LedgerResult.WRONG_TIME;
        }
        if (_isHalted(step)) return LedgerResult.WRONG_TIME;
        (bool ok, uint256 moveNonce) = _mayMove(step, session, holder);
        if (!ok) return LedgerResult.NOT_AUTHORIZED;
        bytes memory next;
        (ok, next) = GameCall.play(_grantCall(step, game), session.stateOf(), v[1], step.transaction.data);
        if (!ok) return LedgerResult.RULES_REFUSED;

        step.advance(step.leaves.at(holder));
        session.set(LedgerLeaves.moveNonceOf(v[1]), moveNonce);
        _giveWaitBack(step, session);
        _goOn(step, v[0], session, next);
        return LedgerResult.APPLIED;
    }

    /// @dev Ends or continues a session after a deadline. If the game is over, pays its outcome, however late.
    /// Otherwise the rules decide; if they fail, or the session's life ended first, all stakes are returned.
    function timeOut(Step memory step) internal view returns (uint256) {
        uint256 index = step.transaction.values[0];
        (bool isSession, bytes memory session) = step.leaves.ofKind(index, LedgerLeaves.SESSION);
        if (!isSession) return LedgerResult.WRONG_LEAF;
        bytes memory game = step.leaves.at(session.get(LedgerLeaves.SESSION_GAME));
        if (session.get(LedgerLeaves.PHASE) != RUNNING) return LedgerResult.WRONG_PHASE;
        // All moves that were forced in time come first: they are before a forced time-out in the queue.
        bool isForced = step.sender != address(0);
        if (!isForced && step.queue != step.context.queueTo) return LedgerResult.WRONG_TIME;
        uint256 clock = _gameTime(step, isForced ? step.clock : step.context.queueTime);
        bool ended = session.get(LedgerLeaves.DEADLINE) >= session.get(LedgerLeaves.ENDS_BY);
        if (clock <= session.get(ended ? LedgerLeaves.ENDS_BY : LedgerLeaves.DEADLINE)) return LedgerResult.WRONG_TIME;
        if (_isHalted(step)) return LedgerResult.WRONG_TIME;
        (bool ok, bool over, uint256[] memory shares) = _outcome(step, session, game);
        if (ok && over) _payOutcome(step, index, session, game, shares);
        else if (!ok || ended) _giveBack(step.leaves, index, session);
        else _expire(step, index, session, game);
        return LedgerResult.APPLIED;
    }

    /// @dev Pays the outcome of a game that is over; if it is malformed, all stakes are returned.
    function settle(Step memory step) internal view returns (uint256) {
        uint256 index = step.transaction.values[0];
        (bool isSession, bytes memory session) = step.leaves.ofKind(index, LedgerLeaves.SESSION);
        if (!isSession) return LedgerResult.WRONG_LEAF;
        bytes memory game = step.leaves.at(session.get(LedgerLeaves.SESSION_GAME));
        if (session.get(LedgerLeaves.PHASE) != RUNNING) return LedgerResult.WRONG_PHASE;
        if (_isHalted(step)) return LedgerResult.WRONG_TIME;
        (bool ok, bool over, uint256[] memory shares) = _outcome(step, session, game);
        if (ok && !over) return LedgerResult.RULES_REFUSED;
        if (ok) _payOutcome(step, index, session, game, shares);
        else _giveBack(step.leaves, index, session);
        return LedgerResult.APPLIED;
    }

    function collectFees(Step memory step) internal pure returns (uint256) {
        (bool isGame, bytes memory game) = step.leaves.ofKind(step.transaction.values[0], LedgerLeaves.GAME);
        if (!isGame) return LedgerResult.WRONG_LEAF;
        uint256 fees = game.get(LedgerLeaves.FEES);
        if (fees == 0) return LedgerResult.WRONG_AMOUNT;
        if (!step.leaves.hasRoom(1)) return LedgerResult.TREE_FULL;

        game.set(LedgerLeaves.FEES, 0);
        step.leaves.append(
            abi.encodePacked(
                uint8(LedgerLeaves.FEE_EXIT),
                uint64(game.get(LedgerLeaves.GAME_ID)),
                uint32(game.get(LedgerLeaves.GAME_ASSET)),
                uint128(fees)
            )
        );
        return LedgerResult.APPLIED;
    }

    /// @dev Authorizes a move. Only a move of the same seat uses up the nonce of a forced one: a sequencer may have kept
    /// any other signature for that nonce.
    /// @return ok True if it is authorized.
    /// @return moveNonce The seat's nonce after the move.
    function _mayMove(
        Step memory step,
        bytes memory session,
        uint256 holder
    ) private pure returns (bool ok, uint256 moveNonce) {
        moveNonce = session.get(LedgerLeaves.moveNonceOf(step.transaction.values[1]));
        uint256 nonce = step.leaves.at(holder).get(LedgerLeaves.NONCE);
        uint256 used = step.sender == address(0) ? nonce : step.lastNonce;
        if (used < moveNonce) return (false, 0);
        if (used != LedgerAuthority.ANY_NONCE) moveNonce = used + 1;
        if (used < nonce) step.lastNonce = LedgerAuthority.ANY_NONCE;
        return (step.mayAct(holder, 0, LedgerAuthority.GAMES, session.get(LedgerLeaves.SESSION_GAME)), moveNonce);
    }

    /// @dev Extends a session's life by the time that a forced transaction has waited in this turn: otherwise a poster
    /// could run it out for the loser.
    function _giveWaitBack(Step memory step, bytes memory session) private pure {
        uint256 since = session.get(LedgerLeaves.DEADLINE) - session.get(LedgerLeaves.MOVE_SECONDS);
        (uint256 queued, uint256 time) = (_gameTime(step, step.clock), _gameTime(step, step.context.time));
        if (queued > since) since = queued;
        if (time > since) session.set(LedgerLeaves.ENDS_BY, session.get(LedgerLeaves.ENDS_BY) + time - since);
    }

    /// @dev True if a new session may take this leaf: it was used before, and holds nothing now.
    function _isFree(Leaves memory leaves, uint256 index) private pure returns (bool) {
        if (index >= leaves.next) return false;
        (bool isFinished, bytes memory leaf) = leaves.ofKind(index, LedgerLeaves.FINISHED_SESSION);
        return isFinished || leaf.length == 0;
    }

    /// @dev True for no item, and for an item of the account that holds `balance`.
    function _mayShow(Step memory step, uint256 index, bytes memory balance) private pure returns (bool) {
        if (index == 0) return true;
        (bool isItem, bytes memory item) = step.leaves.ofKind(index, LedgerLeaves.ITEM);
        return isItem && item.get(LedgerLeaves.HOLDER) == balance.get(LedgerLeaves.HOLDER);
    }

    function _isHalted(Step memory step) private pure returns (bool) {
        return MovesHalts.includes(step.context.movesHalt, step.clock);
    }

    function _gameTime(Step memory step, uint256 time) private pure returns (uint256) {
        return MovesHalts.gameTime(step.context.movesHalt, time);
    }

    /// @dev Hash of the opening account's leaf, its owner, its nonce and the setup.
    function _openingOf(uint256 holder, bytes memory account, bytes memory setup) private pure returns (bytes32) {
        address owner = address(uint160(account.get(LedgerLeaves.OWNER)));
        uint64 nonce = uint64(account.get(LedgerLeaves.NONCE));
        return keccak256(abi.encodePacked(uint32(holder), owner, nonce, uint8(setup.length), setup));
    }

    /// @dev Writes the new session, with its first player.
    function _create(Step memory step, bytes32 opening) private pure {
        uint256[8] memory v = step.transaction.values;
        bytes memory setup = step.transaction.data;
        bytes memory head = abi.encodePacked(
            uint8(LedgerLeaves.SESSION),
            uint32(v[1]),
            uint128(v[2]),
            uint8(v[3]),
            uint8(1),
            uint8(WAITING),
            uint32(v[4]),
            uint32(v[5]),
            uint128(0),
            opening
        );
        bytes memory others = new bytes(LedgerLeaves.SEAT_BYTES * v[3] - LedgerLeaves.INDEX_BYTES);
        bytes memory session = abi.encodePacked(head, uint32(v[0]), others).withState(setup);
        if (v[7] != 0) session = abi.encodePacked(session, LedgerLeafContext.idOf(step.leaves, v[7]));
        if (step.transaction.at == 0) step.leaves.append(session);
        else step.leaves.put(step.transaction.at, session);
    }

    /// @dev Takes the stake of the joining player, and assigns the next seat.
    function _seat(
        Step memory step,
        bytes memory session,
        bytes memory balance,
        bytes memory game
    ) private pure returns (uint256) {
        bytes memory account = step.leaves.at(balance.get(LedgerLeaves.HOLDER));
        if (game.get(LedgerLeaves.GAME_ASSET) != balance.get(LedgerLeaves.ASSET)) return LedgerResult.WRONG_LEAF;
        if (session.get(LedgerLeaves.PHASE) != WAITING) return LedgerResult.WRONG_PHASE;
        if (!_mayShow(step, step.transaction.values[2], balance)) return LedgerResult.WRONG_LEAF;
        if (step.transaction.values[2] != 0 && session.itemsOf().length == 0) return LedgerResult.WRONG_TERMS;
        (uint256 stake, uint256 available) = (session.get(LedgerLeaves.STAKE), balance.get(LedgerLeaves.AMOUNT));
        if (stake > available) return LedgerResult.WRONG_AMOUNT;
        uint256 joined = session.get(LedgerLeaves.JOINED);
        bool full = joined + 1 == session.get(LedgerLeaves.PLAYERS);
        if (full && _isHalted(step)) return LedgerResult.WRONG_TIME;
        if (
            !step.mayAct(
                balance.get(LedgerLeaves.HOLDER),
                0,
                LedgerAuthority.GAMES,
                session.get(LedgerLeaves.SESSION_GAME)
            )
        ) {
            return LedgerResult.NOT_AUTHORIZED;
        }

        step.advance(account);
        balance.set(LedgerLeaves.AMOUNT, available - stake);
        session.set(LedgerLeaves.JOINED, joined + 1);
        session.setSeat(joined, step.transaction.values[1]);
        return LedgerResult.APPLIED;
    }

    function _start(Step memory step, uint256 index, bytes memory session, bytes memory game) private view {
        (Rules rules, bytes memory items) = (_grantCall(step, game), session.itemsOf());
        (bool ok, bytes memory state) = items.length == 0
            ? GameCall.start(rules, session.stateOf(), session.get(LedgerLeaves.PLAYERS))
            : GameCall.startWithItems(rules, session.stateOf(), items);
        if (!ok) {
            _giveBack(step.leaves, index, session);
            return;
        }
        session.set(LedgerLeaves.PHASE, RUNNING);
        session.set(LedgerLeaves.ENDS_BY, _gameTime(step, step.context.time) + session.get(LedgerLeaves.LIFE_SECONDS));
        _goOn(step, index, session, state);
    }

    function _expire(Step memory step, uint256 index, bytes memory session, bytes memory game) private view {
        bytes memory state = session.stateOf();
        (bool ok, bytes memory next) = GameCall.expire(_grantCall(step, game), state);
        _giveWaitBack(step, session);
        if (!ok || keccak256(next) == keccak256(state)) _giveBack(step.leaves, index, session);
        else _goOn(step, index, session, next);
    }

    function _outcome(
        Step memory step,
        bytes memory session,
        bytes memory game
    ) private view returns (bool ok, bool over, uint256[] memory shares) {
        return GameCall.outcome(_grantCall(step, game), session.stateOf(), session.get(LedgerLeaves.PLAYERS));
    }

    /// @dev Pays the pot minus the rake, by shares, and keeps the session as a finished one.
    function _payOutcome(
        Step memory step,
        uint256 index,
        bytes memory session,
        bytes memory game,
        uint256[] memory shares
    ) private pure {
        uint256 pot = session.get(LedgerLeaves.STAKE) * session.get(LedgerLeaves.PLAYERS);
        uint256 rake = (pot * game.get(LedgerLeaves.RAKE_BPS)) / BPS;
        game.set(LedgerLeaves.FEES, game.get(LedgerLeaves.FEES) + rake);
        _divide(pot - rake, shares);
        _pay(step.leaves, index, session, shares);
        session.set(LedgerLeaves.KIND, LedgerLeaves.FINISHED_SESSION);
        session.set(LedgerLeaves.ENDS_BY, step.context.time);
        step.leaves.put(index, session);
    }

    function _goOn(Step memory step, uint256 index, bytes memory session, bytes memory state) private pure {
        session.set(LedgerLeaves.DEADLINE, _gameTime(step, step.context.time) + session.get(LedgerLeaves.MOVE_SECONDS));
        step.leaves.put(index, session.withState(state));
    }

    function _giveBack(Leaves memory leaves, uint256 index, bytes memory session) private pure {
        uint256 players = session.get(LedgerLeaves.PLAYERS);
        uint256[] memory parts = new uint256[](players);
        for (uint256 i = 0; i < players; ++i) parts[i] = session.get(LedgerLeaves.STAKE);
        _pay(leaves, index, session, parts);
    }

    /// @dev Converts shares of `prize` into amounts; the last player gets the rounding remainder.
    function _divide(uint256 prize, uint256[] memory shares) private pure {
        uint256 left = prize;
        uint256 last = shares.length - 1;
        for (uint256 i = 0; i < last; ++i) {
            shares[i] = (prize * shares[i]) / BPS;
            left -= shares[i];
        }
        shares[last] = left;
    }

    /// @dev Pays the players and removes the session.
    function _pay(Leaves memory leaves, uint256 index, bytes memory session, uint256[] memory parts) private pure {
        for (uint256 i = 0; i < parts.length; ++i) _credit(leaves.at(session.seat(i)), parts[i]);
        leaves.clear(index);
    }

    /// @dev No overflow: the total of an asset is below 2^128.
    function _credit(bytes memory balance, uint256 amount) private pure {
        balance.set(LedgerLeaves.AMOUNT, uint128(balance.get(LedgerLeaves.AMOUNT) + amount));
    }

    /// @dev Counts the gas of one call, and returns the rules to call.
    function _grantCall(Step memory step, bytes memory game) private pure returns (Rules) {
        uint256 callGas = game.get(LedgerLeaves.CALL_GAS);
        step.leaves.gas += callGas;
        return GameCall.rulesOf(IGame(address(uint160(game.get(LedgerLeaves.RULES)))), callGas);
    }
}
