// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {CompactSignature} from "../../crosschain/libraries/CompactSignature.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerLeafContext} from "./LedgerLeafContext.sol";
import {LedgerResult} from "./LedgerResult.sol";
import {LedgerTransaction, LedgerTx} from "./LedgerTransaction.sol";
import {Halt} from "./MovesHalts.sol";

/// @notice The context that all transactions of a batch share.
/// @param time The layer 2 timestamp of the batch, in Unix seconds.
/// @param queueTime The batch consumes all L1 queue entries that were queued up to this Unix time.
/// @param queueTo Total number of L1 queue entries consumed by the end of the batch.
/// @param movesHalt The latest period in which game moves are halted, as returned by `IRollup.movesHaltAt`.
/// @param separator The EIP-712 domain separator of the rollup.
struct BatchContext {
    uint256 time;
    uint256 queueTime;
    uint256 queueTo;
    Halt movesHalt;
    bytes32 separator;
}

/// @notice The transaction being executed, together with the leaves and the batch context that it runs against.
/// @param forced True if the transaction comes from the L1 queue.
/// @param sender The layer 1 account that queued a forced transaction. It is used only if there is no signature.
/// @param lastNonce The highest nonce at which `sender` authorizes the transaction. Applying the transaction consumes
/// all nonces up to and including this one. With `ANY_NONCE`, it consumes only the signer's current nonce.
/// @param clock The batch's timestamp or, for a forced transaction, the time at which it was queued, in Unix seconds.
/// @param queue Total number of L1 queue entries consumed so far.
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

/// @notice The permission that a session key needs in order to authorize a transaction.
/// @param scope A bitmask of scopes, of which the key must have at least one. No key satisfies `OWNER_ONLY`.
/// @param gameId The game in which `amount` is wagered, or 0 if the transaction places no wager.
/// @param asset The asset in which `amount` is denominated.
/// @param amount The amount that is wagered or spent, which the key's budget must cover.
struct KeyRight {
    uint256 scope;
    uint256 gameId;
    uint256 asset;
    uint256 amount;
}

/// @title Authorization of layer 2 transactions
/// @notice Checks that a transaction was authorized by an account's owner or by one of its session keys, either with a
/// signature or by sending it to the L1 queue. `protocol/layer2/transition/authority.ts` implements the same logic in
/// TypeScript.
library LedgerAuthority {
    using LedgerLeaves for Leaves;
    using LedgerLeaves for bytes;
    using LedgerTransaction for LedgerTx;

    uint256 internal constant TRANSFERS = 1;
    uint256 internal constant ITEMS = 2;
    uint256 internal constant GAMES = 4;
    uint256 internal constant ALL_SCOPES = 7;
    /// @dev An empty scope mask. No session key matches it, so only the account's owner is authorized.
    uint256 internal constant OWNER_ONLY = 0;
    /// @dev The value of `Step.lastNonce` when the sender specified no nonce. It is not a valid nonce of any account.
    uint256 internal constant ANY_NONCE = type(uint256).max;
    /// @dev Maximum number of nonces that one forced transaction can consume, so that an account never runs out of
    /// nonces.
    uint256 internal constant MAX_NONCES = 2 ** 32;

    /// @notice Authorizes a transaction that spends nothing, for the account at leaf index `holder`. On success, it
    /// writes the signer's new nonce and returns `APPLIED`, so it must be the transaction's last check. Otherwise it
    /// writes nothing and returns the result code of the failure.
    function authorize(Step memory step, uint256 holder, uint256 scope) internal pure returns (uint256) {
        return _authorize(step, holder, KeyRight(scope, 0, 0, 0));
    }

    /// @notice Authorizes a transaction like `authorize`, for the account that holds `balance`. On success, it deducts
    /// `amount` from the balance and, if a session key is the signer, from that key's budget. The caller must first
    /// check that the balance covers `amount`.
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

    /// @notice Returns the next nonce of a player's seat in a game session, without writing it. Returns zero unless the
    /// transaction was authorized by the owner of the player's account or by the session key assigned to the seat.
    function authorizeAt(Step memory step, bytes memory session, uint256 player) internal pure returns (uint256) {
        uint256 holder = step.leaves.at(session.seat(player)).get(LedgerLeaves.HOLDER);
        uint256 key = session.get(LedgerLeaves.ofSeat(player, LedgerLeaves.SEAT_KEY));
        uint256 slot = step.transaction.slot;
        if (slot != 0 && signerIn(step.leaves.at(holder), slot) != key) return 0;
        return nonceAfter(step, holder, session.get(LedgerLeaves.ofSeat(player, LedgerLeaves.SEAT_NONCE)));
    }

    /// @notice Returns the signer's next nonce, or zero unless the signer in the transaction's slot authorized it at
    /// `nonce`. The next nonce is `nonce + 1`, or `lastNonce + 1` for an unsigned forced transaction that specifies
    /// `lastNonce`.
    function nonceAfter(Step memory step, uint256 holder, uint256 nonce) internal pure returns (uint256) {
        uint256 signer = signerIn(step.leaves.at(holder), step.transaction.slot);
        // The zero address can never authorize a transaction, even for an account that it owns.
        if (signer == 0) return 0;
        if (step.transaction.signature.length != 0)
            return uint160(_recover(step, holder, nonce)) == signer ? nonce + 1 : 0;
        uint256 last = step.lastNonce == ANY_NONCE ? nonce : step.lastNonce;
        bool holds = nonce <= last && last - nonce < MAX_NONCES;
        return holds && uint160(step.sender) == signer && _isExpected(step) ? last + 1 : 0;
    }

    /// @notice Checks the expiry, scope, game and budget of the session key in `slot` against `right` at the Unix time
    /// `clock`. Returns `APPLIED` if the key has the permission, and otherwise `NOT_AUTHORIZED` or `OVER_BUDGET`.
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

    /// @notice Deducts `amount` from the budget of the session key in `slot`. `checkKey` must have accepted the amount.
    function charge(bytes memory account, uint256 slot, uint256 amount) internal pure {
        uint256 field = LedgerLeaves.ofKey(slot, LedgerLeaves.KEY_BUDGET);
        account.set(field, account.get(field) - amount);
    }

    /// @notice Returns the address of the account's owner for slot 0, and of the session key in `slot` otherwise.
    /// Returns zero if the slot has no key.
    function signerIn(bytes memory account, uint256 slot) internal pure returns (uint256) {
        if (slot > account.slots()) return 0;
        return account.get(slot == 0 ? LedgerLeaves.OWNER : LedgerLeaves.ofKey(slot, LedgerLeaves.KEY));
    }

    /// @notice Returns the account field that stores a signer's nonce: the owner's for slot 0, and the session key's
    /// otherwise.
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

    /// @dev Returns true if the leaves of a forced transaction match the context hash that its sender supplied. The
    /// hash is optional, except for `SessionJoin`, `SessionLeave`, `SessionMove` and `GiveSeat`. They require it
    /// because another session may have reused the leaf index since the transaction was queued.
    function _isExpected(Step memory step) private pure returns (bool) {
        (uint256 kind, bytes32 expected) = (step.transaction.kind, step.transaction.contextHash);
        if (expected != 0) return expected == keccak256(LedgerLeafContext.wordsOf(step.leaves, step.transaction));
        bool isPlay = kind >= LedgerTransaction.SESSION_JOIN && kind <= LedgerTransaction.SESSION_MOVE;
        return !isPlay && kind != LedgerTransaction.GIVE_SEAT;
    }

    /// @dev Recovers the address that signed the transaction for the account at leaf index `holder` with this nonce.
    function _recover(Step memory step, uint256 holder, uint256 nonce) private pure returns (address) {
        LedgerTx memory transaction = step.transaction;
        uint256[4] memory signer = [holder, step.leaves.at(holder).get(LedgerLeaves.OWNER), transaction.slot, nonce];
        bytes memory leafContext = LedgerLeafContext.wordsOf(step.leaves, transaction);
        (bytes32 r, uint256 vs) = abi.decode(transaction.signature, (bytes32, uint256));
        return CompactSignature.recover(transaction.digest(leafContext, signer, step.context.separator), r, vs);
    }
}
