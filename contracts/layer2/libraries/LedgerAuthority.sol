// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {CompactSignature} from "../../crosschain/libraries/CompactSignature.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerLeafContext} from "./LedgerLeafContext.sol";
import {LedgerTransaction, LedgerTx} from "./LedgerTransaction.sol";
import {Halt} from "./MovesHalts.sol";

/// @notice Context that all transactions of a batch share.
/// @param time The batch's clock, in Unix seconds.
/// @param queueTime Time up to which the batch consumes all queued entries.
/// @param queueTo Number of entries consumed at the end of the batch.
/// @param movesHalt The latest halt of moves (`IRollup.movesHaltAt`).
/// @param separator EIP-712 domain separator of the rollup.
struct BatchContext {
    uint256 time;
    uint256 queueTime;
    uint256 queueTo;
    Halt movesHalt;
    bytes32 separator;
}

/// @notice One transaction during its execution.
/// @param sender Account that layer 1 authenticated; zero if the transaction has signatures.
/// @param lastNonce Highest nonce at which a forced transaction is valid; it uses up all nonces until then.
/// `ANY_NONCE`: it is valid at any nonce and uses none.
/// @param clock The batch's time, or the time at which a forced transaction was queued.
/// @param queue Number of the queue's entries consumed so far.
struct Step {
    Leaves leaves;
    BatchContext context;
    LedgerTx transaction;
    address sender;
    uint256 lastNonce;
    uint256 clock;
    uint256 queue;
}

/// @title Authorization on the ledger: owners, session keys and forced senders
/// @notice Twin of `protocol/layer2/transition/authority.ts`.
library LedgerAuthority {
    using LedgerLeaves for Leaves;
    using LedgerLeaves for bytes;
    using LedgerTransaction for LedgerTx;

    uint256 internal constant TRANSFERS = 1;
    uint256 internal constant ITEMS = 2;
    uint256 internal constant GAMES = 4;
    uint256 internal constant ALL_SCOPES = 7;
    /// @dev Used in place of a scope: only the owner may act.
    uint256 internal constant OWNER_ONLY = 0;
    /// @dev Not a valid nonce of any account.
    uint256 internal constant ANY_NONCE = type(uint256).max;
    /// @dev Upper bound of the nonces that a forced transaction uses up, so that an account never runs out of them.
    uint256 internal constant MOST_NONCES = 2 ** 32;

    /// @notice True if the signer number `index` may act for an account, as its owner or with a key of this scope.
    /// @param holder Leaf of the account.
    /// @param game Leaf of the session's game, for scope `GAMES`; 0 otherwise.
    function mayAct(
        Step memory step,
        uint256 holder,
        uint256 index,
        uint256 scope,
        uint256 game
    ) internal pure returns (bool) {
        address who = signerOf(step, index, holder);
        bytes memory account = step.leaves.at(holder);
        if (who == address(0)) return false;
        if (uint160(who) == account.get(LedgerLeaves.OWNER)) return true;
        if (uint160(who) != account.get(LedgerLeaves.KEY)) return false;
        if (step.clock >= account.get(LedgerLeaves.KEY_EXPIRY)) return false;
        if (account.get(LedgerLeaves.KEY_SCOPE) & scope == 0) return false;
        uint256 only = account.get(LedgerLeaves.KEY_GAME);
        return game == 0 || only == 0 || only == game;
    }

    /// @notice Uses up the nonce of a signature, or all nonces at which a forced transaction is valid.
    function advance(Step memory step, bytes memory account) internal pure {
        bool isForced = step.sender != address(0);
        if (isForced && step.lastNonce == ANY_NONCE) return;
        account.set(LedgerLeaves.NONCE, (isForced ? step.lastNonce : account.get(LedgerLeaves.NONCE)) + 1);
    }

    /// @notice Signer number `index` of the account at leaf `holder`; zero if there is none.
    function signerOf(Step memory step, uint256 index, uint256 holder) internal pure returns (address) {
        if (step.sender != address(0)) {
            return index == 0 && _holds(step, holder) && _isExpected(step) ? step.sender : address(0);
        }
        bytes memory signatures = step.transaction.signatures;
        uint256 offset = CompactSignature.BYTES * index;
        if (signatures.length < offset + CompactSignature.BYTES) return address(0);
        bytes32 r;
        uint256 vs;
        assembly ("memory-safe") {
            r := mload(add(add(signatures, 32), offset))
            vs := mload(add(add(signatures, 64), offset))
        }
        return CompactSignature.recover(_digest(step, holder), r, vs);
    }

    /// @dev True if a forced transaction is valid at the current nonce of the account at leaf `holder`.
    function _holds(Step memory step, uint256 holder) private pure returns (bool) {
        if (step.lastNonce == ANY_NONCE) return true;
        uint256 nonce = step.leaves.at(holder).get(LedgerLeaves.NONCE);
        return nonce <= step.lastNonce && step.lastNonce - nonce < MOST_NONCES;
    }

    /// @dev True if the leaves of a forced transaction have the context that its sender expects. A player must name it:
    /// a session's index may be another session's by now.
    function _isExpected(Step memory step) private pure returns (bool) {
        (uint256 kind, bytes32 expected) = (step.transaction.kind, step.transaction.contextHash);
        if (expected == 0) return kind < LedgerTransaction.SESSION_JOIN || kind > LedgerTransaction.SESSION_MOVE;
        return expected == keccak256(LedgerLeafContext.wordsOf(step.leaves, step.transaction));
    }

    /// @dev Digest that the account at leaf `holder` signs.
    function _digest(Step memory step, uint256 holder) private pure returns (bytes32) {
        bytes memory account = step.leaves.at(holder);
        uint256[3] memory signerAccount = [holder, account.get(LedgerLeaves.OWNER), account.get(LedgerLeaves.NONCE)];
        bytes memory leafContext = LedgerLeafContext.wordsOf(step.leaves, step.transaction);
        return step.transaction.digest(leafContext, signerAccount, step.context.separator);
    }
}
