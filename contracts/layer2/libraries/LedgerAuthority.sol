// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {CompactSignature} from "../../crosschain/libraries/CompactSignature.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerLeafContext} from "./LedgerLeafContext.sol";
import {LedgerResult} from "./LedgerResult.sol";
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
/// @param forced True if it comes from the queue.
/// @param sender Account that queued it; it counts only if the transaction has no signature.
/// @param lastNonce Highest nonce at which that sender authorizes it; it uses up all nonces until then. `ANY_NONCE`: it
/// uses the next one.
/// @param clock The batch's time, or the time at which a forced transaction was queued.
/// @param queue Number of the queue's entries consumed so far.
struct Step {
    Leaves leaves;
    BatchContext context;
    LedgerTx transaction;
    bool forced;
    address sender;
    uint256 lastNonce;
    uint256 clock;
    uint256 queue;
}

/// @notice Permission that a session key needs.
/// @param scope Scope bits, of which it needs one; `OWNER_ONLY` admits no key.
/// @param gameId The game of a stake; 0 otherwise.
/// @param asset Asset of `amount`.
/// @param amount Amount that is staked or spent.
struct KeyRight {
    uint256 scope;
    uint256 gameId;
    uint256 asset;
    uint256 amount;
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
    uint256 internal constant MAX_NONCES = 2 ** 32;

    /// @notice Authorizes a step that spends nothing for the account at leaf `holder`, and writes the signer's new
    /// nonce: it must be the last check. Returns `APPLIED`, or the reason why nothing was written.
    function authorize(Step memory step, uint256 holder, uint256 scope) internal pure returns (uint256) {
        return _authorize(step, holder, KeyRight(scope, 0, 0, 0));
    }

    /// @notice Like `authorize`, for the account of a balance that has `amount`: takes that from it and from a key's
    /// budget.
    function spend(
        Step memory step,
        bytes memory balance,
        uint256 amount,
        uint256 scope,
        uint256 gameId
    ) internal pure returns (uint256 result) {
        KeyRight memory right = KeyRight(scope, gameId, balance.get(LedgerLeaves.ASSET), amount);
        result = _authorize(step, balance.get(LedgerLeaves.HOLDER), right);
        if (result == LedgerResult.APPLIED) balance.set(LedgerLeaves.AMOUNT, balance.get(LedgerLeaves.AMOUNT) - amount);
    }

    /// @notice A seat's nonce after a step; zero unless its owner or its key has authorized the step.
    function authorizeAt(Step memory step, bytes memory session, uint256 player) internal pure returns (uint256) {
        uint256 holder = step.leaves.at(session.seat(player)).get(LedgerLeaves.HOLDER);
        uint256 key = session.get(LedgerLeaves.ofSeat(player, LedgerLeaves.SEAT_KEY));
        uint256 slot = step.transaction.slot;
        if (slot != 0 && signerIn(step.leaves.at(holder), slot) != key) return 0;
        return nonceAfter(step, holder, session.get(LedgerLeaves.ofSeat(player, LedgerLeaves.SEAT_NONCE)));
    }

    /// @notice The nonce that follows `nonce`; zero unless the signer in the step's slot has authorized it for that.
    function nonceAfter(Step memory step, uint256 holder, uint256 nonce) internal pure returns (uint256) {
        uint256 signer = signerIn(step.leaves.at(holder), step.transaction.slot);
        // The zero address never signs, even for accounts that it owns.
        if (signer == 0) return 0;
        if (step.transaction.signature.length != 0)
            return uint160(_recover(step, holder, nonce)) == signer ? nonce + 1 : 0;
        uint256 last = step.lastNonce == ANY_NONCE ? nonce : step.lastNonce;
        bool holds = nonce <= last && last - nonce < MAX_NONCES;
        return holds && uint160(step.sender) == signer && _isExpected(step) ? last + 1 : 0;
    }

    /// @notice `APPLIED` if the key in a slot of an account may use a right at `clock`; otherwise the reason.
    function checkKey(
        bytes memory account,
        uint256 slot,
        KeyRight memory right,
        uint256 clock
    ) internal pure returns (uint256) {
        uint256 only = account.get(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_GAME));
        if (
            clock >= account.get(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_EXPIRY)) ||
            account.get(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_SCOPE)) & right.scope == 0 ||
            (right.gameId != 0 && only != 0 && only != right.gameId)
        ) return LedgerResult.NOT_AUTHORIZED;
        bool isOwn = right.asset == account.get(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_ASSET));
        uint256 budget = isOwn ? account.get(LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_BUDGET)) : 0;
        return right.amount > budget ? LedgerResult.OVER_BUDGET : LedgerResult.APPLIED;
    }

    /// @notice Lowers the budget of the key in a slot, which `checkKey` has admitted.
    function charge(bytes memory account, uint256 slot, uint256 amount) internal pure {
        uint256 field = LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_BUDGET);
        account.set(field, account.get(field) - amount);
    }

    /// @notice Address of the owner for slot 0, else of the key in the slot; zero if there is none.
    function signerIn(bytes memory account, uint256 slot) internal pure returns (uint256) {
        if (slot > account.slots()) return 0;
        return account.get(slot == 0 ? LedgerLeaves.OWNER : LedgerLeaves.ofKey(slot, LedgerLeaves.KEY));
    }

    /// @notice Field of an account with the nonce of the owner for slot 0, else of the key in the slot.
    function nonceField(uint256 slot) internal pure returns (uint256) {
        return slot == 0 ? LedgerLeaves.NONCE : LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_NONCE);
    }

    function _authorize(Step memory step, uint256 holder, KeyRight memory right) private pure returns (uint256 result) {
        (bytes memory account, uint256 slot) = (step.leaves.at(holder), step.transaction.slot);
        uint256 nonce = slot > account.slots() ? 0 : nonceAfter(step, holder, account.get(nonceField(slot)));
        if (nonce == 0) return LedgerResult.NOT_AUTHORIZED;
        if (slot != 0) {
            result = checkKey(account, slot, right, step.clock);
            if (result != LedgerResult.APPLIED) return result;
            charge(account, slot, right.amount);
        }
        account.set(nonceField(slot), nonce);
    }

    /// @dev True if the leaves of a forced transaction have the context that its sender expects. A player must name it:
    /// a session's index may be another session's by now.
    function _isExpected(Step memory step) private pure returns (bool) {
        (uint256 kind, bytes32 expected) = (step.transaction.kind, step.transaction.contextHash);
        if (expected != 0) return expected == keccak256(LedgerLeafContext.wordsOf(step.leaves, step.transaction));
        bool isPlay = kind >= LedgerTransaction.SESSION_JOIN && kind <= LedgerTransaction.SESSION_MOVE;
        return !isPlay && kind != LedgerTransaction.GIVE_SEAT;
    }

    /// @dev Address that has signed the step for the account at leaf `holder` with this nonce.
    function _recover(Step memory step, uint256 holder, uint256 nonce) private pure returns (address) {
        LedgerTx memory transaction = step.transaction;
        uint256[4] memory signer = [holder, step.leaves.at(holder).get(LedgerLeaves.OWNER), transaction.slot, nonce];
        bytes memory leafContext = LedgerLeafContext.wordsOf(step.leaves, transaction);
        (bytes32 r, uint256 vs) = abi.decode(transaction.signature, (bytes32, uint256));
        return CompactSignature.recover(transaction.digest(leafContext, signer, step.context.separator), r, vs);
    }
}
