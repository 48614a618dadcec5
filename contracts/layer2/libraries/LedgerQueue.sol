// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {CompactSignature} from "../../crosschain/libraries/CompactSignature.sol";
import {FORCED_ENTRY} from "../types/Batch.sol";
import {LedgerAuthority} from "./LedgerAuthority.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerResult} from "./LedgerResult.sol";
import {LedgerTransaction, LedgerTx} from "./LedgerTransaction.sol";
import {LedgerTransfers} from "./LedgerTransfers.sol";

/// @title Decoding and execution of L1 queue entries
/// @notice Only the layer 1 contracts create these entries. `protocol/layer2/transactions/l1QueueEntries.ts` and
/// `protocol/layer2/transition/queue.ts` implement the same logic in TypeScript.
library LedgerQueue {
    using LedgerLeaves for Leaves;
    using LedgerLeaves for bytes;

    uint256 internal constant DEPOSIT = 1;
    uint256 internal constant ITEM_DEPOSIT = 2;
    uint256 internal constant FORCED = FORCED_ENTRY;
    uint256 internal constant LIST_GAME = 4;
    uint256 internal constant ALLOW = 5;
    uint256 internal constant LIST_ITEM = 6;
    uint256 internal constant CLOSE_GAME = 7;
    uint256 internal constant REOPEN_GAME = 8;

    /// @dev As in `LedgerLeaves`, a field constant is encoded as `(offset << 8) | length`, with both values in bytes.
    uint256 private constant QUEUED_AT = (0 << 8) | 8;
    uint256 private constant KIND = (8 << 8) | 1;
    /// @dev The recipient of a deposit or mint allowance, or the sender of a forced transaction.
    uint256 private constant WHO = (9 << 8) | 20;
    uint256 private constant FORCED_OFFSET = 29;
    uint256 private constant NONCE_BYTES = 8;
    uint256 private constant HASH_BYTES = 32;
    uint256 private constant TARGET = (29 << 8) | 4;
    uint256 private constant DEPOSIT_ASSET = (33 << 8) | 4;
    uint256 private constant DEPOSIT_AMOUNT = (37 << 8) | 16;
    uint256 private constant DEPOSIT_ID = (33 << 8) | 32;
    uint256 private constant DEPOSIT_ITEMS = (65 << 8) | 8;
    /// @dev Index of the market leaf that `LIST_ITEM` updates (0 for a new market), or of the game leaf that
    /// `CLOSE_GAME` or `REOPEN_GAME` changes.
    uint256 private constant LEAF = (9 << 8) | 4;
    uint256 private constant LEAF_GAME_ID = (13 << 8) | 8;
    uint256 private constant LISTED_ID = (13 << 8) | 32;
    uint256 private constant LISTED_ASSET = (45 << 8) | 4;
    uint256 private constant LISTED_ROYALTY_BPS = (49 << 8) | 2;
    uint256 private constant LISTED_FEE_BPS = (51 << 8) | 2;
    /// @dev Offsets in `LIST_GAME` and `LIST_ITEM` entries from which the remaining bytes are copied into the new leaf.
    uint256 private constant GAME_OFFSET = 9;
    uint256 private constant MARKET_OFFSET = 13;

    function kindOf(bytes memory entry) internal pure returns (uint256) {
        return entry.get(KIND);
    }

    function queuedAt(bytes memory entry) internal pure returns (uint256) {
        return entry.get(QUEUED_AT);
    }

    /// @notice Decodes the transaction in a forced L1 queue entry. `ok` is false unless the entry contains exactly one
    /// transaction, followed either by its signature, or by an optional context hash and an optional nonce.
    /// @dev `lastNonce` is that nonce, or `LedgerAuthority.ANY_NONCE` if the entry has none.
    function forced(
        bytes memory entry
    ) internal pure returns (bool ok, LedgerTx memory transaction, address sender, uint256 lastNonce) {
        uint256 end;
        (ok, transaction, end) = LedgerTransaction.read(entry, FORCED_OFFSET);
        lastNonce = LedgerAuthority.ANY_NONCE;
        if (ok && end + CompactSignature.BYTES == entry.length && LedgerTransaction.isSigned(transaction.kind)) {
            transaction.signature = entry.slice(end, CompactSignature.BYTES);
            end = entry.length;
        }
        if (ok && end + HASH_BYTES <= entry.length) {
            transaction.contextHash = bytes32(entry.get((end << 8) | HASH_BYTES));
            end += HASH_BYTES;
        }
        if (ok && end + NONCE_BYTES == entry.length) {
            lastNonce = entry.get((end << 8) | NONCE_BYTES);
            end = entry.length;
        }
        return (ok && end == entry.length, transaction, address(uint160(entry.get(WHO))), lastNonce);
    }

    /// @notice Executes an L1 queue entry other than a forced transaction, and returns its result code.
    function consume(Leaves memory leaves, bytes memory entry) internal pure returns (uint256) {
        uint256 kind = kindOf(entry);
        if (kind == DEPOSIT) return _deposit(leaves, entry);
        if (kind == LIST_GAME) return _list(leaves, LedgerLeaves.GAME, entry, GAME_OFFSET, 17);
        if (kind == LIST_ITEM) return _listItem(leaves, entry);
        if (kind == CLOSE_GAME) return _setRetired(leaves, entry, 1);
        if (kind == REOPEN_GAME) return _setRetired(leaves, entry, 0);
        return _depositItem(leaves, entry, kind == ALLOW ? LedgerLeaves.ALLOWANCE : LedgerLeaves.ITEM);
    }

    /// @dev Credits a deposit to the balance leaf that the entry specifies, if that balance belongs to the recipient
    /// and has the deposited asset. Otherwise it creates a new account and balance for the recipient.
    function _deposit(Leaves memory leaves, bytes memory entry) private pure returns (uint256) {
        (uint256 asset, uint256 amount) = (entry.get(DEPOSIT_ASSET), entry.get(DEPOSIT_AMOUNT));
        (bool isBalance, bytes memory balance) = leaves.ofKind(entry.get(TARGET), LedgerLeaves.BALANCE);
        if (isBalance && balance.get(LedgerLeaves.ASSET) == asset) {
            if (_owns(leaves, balance.get(LedgerLeaves.HOLDER), entry.get(WHO))) {
                uint256 sum = balance.get(LedgerLeaves.AMOUNT) + amount;
                if (sum > type(uint128).max) return LedgerResult.OVERFLOW;
                balance.set(LedgerLeaves.AMOUNT, sum);
                return LedgerResult.APPLIED;
            }
        }
        if (!leaves.hasRoom(2)) return LedgerResult.TREE_FULL;
        LedgerTransfers.openAccount(leaves, address(uint160(entry.get(WHO))), asset, amount);
        return LedgerResult.APPLIED;
    }

    /// @dev Appends an item or allowance leaf. It is assigned to the account that the entry specifies if the recipient
    /// owns that account, and to a new account of the recipient otherwise.
    function _depositItem(Leaves memory leaves, bytes memory entry, uint256 kind) private pure returns (uint256) {
        if (!leaves.hasRoom(2)) return LedgerResult.TREE_FULL;
        (uint256 account, uint256 owner) = (entry.get(TARGET), entry.get(WHO));
        if (!_owns(leaves, account, owner)) account = leaves.append(LedgerLeaves.account(address(uint160(owner))));
        leaves.append(LedgerLeaves.item(kind, account, entry.get(DEPOSIT_ID), entry.get(DEPOSIT_ITEMS)));
        return LedgerResult.APPLIED;
    }

    /// @dev Creates a market for an item in an asset, or updates the royalty and fee rates of an existing market.
    function _listItem(Leaves memory leaves, bytes memory entry) private pure returns (uint256) {
        if (entry.get(LEAF) == 0) return _list(leaves, LedgerLeaves.MARKET, entry, MARKET_OFFSET, 32);
        (bool isMarket, bytes memory market) = leaves.ofKind(entry.get(LEAF), LedgerLeaves.MARKET);
        if (!isMarket || market.get(LedgerLeaves.MARKET_ITEM) != entry.get(LISTED_ID)) return LedgerResult.WRONG_LEAF;
        if (market.get(LedgerLeaves.MARKET_ASSET) != entry.get(LISTED_ASSET)) return LedgerResult.WRONG_LEAF;
        market.set(LedgerLeaves.ROYALTY_BPS, entry.get(LISTED_ROYALTY_BPS));
        market.set(LedgerLeaves.FEE_BPS, entry.get(LISTED_FEE_BPS));
        return LedgerResult.APPLIED;
    }

    function _setRetired(Leaves memory leaves, bytes memory entry, uint256 retired) private pure returns (uint256) {
        (bool isGame, bytes memory game) = leaves.ofKind(entry.get(LEAF), LedgerLeaves.GAME);
        if (!isGame || game.get(LedgerLeaves.GAME_ID) != entry.get(LEAF_GAME_ID)) return LedgerResult.WRONG_LEAF;
        game.set(LedgerLeaves.RETIRED, retired);
        return LedgerResult.APPLIED;
    }

    /// @dev Appends a leaf of the given kind. Its fields are the entry's bytes from `offset` onward, followed by
    /// `zeros` zero bytes that initialize the remaining fields.
    function _list(
        Leaves memory leaves,
        uint256 kind,
        bytes memory entry,
        uint256 offset,
        uint256 zeros
    ) private pure returns (uint256) {
        if (!leaves.hasRoom(1)) return LedgerResult.TREE_FULL;
        leaves.append(abi.encodePacked(uint8(kind), entry.slice(offset, entry.length - offset), new bytes(zeros)));
        return LedgerResult.APPLIED;
    }

    function _owns(Leaves memory leaves, uint256 index, uint256 owner) private pure returns (bool) {
        (bool isAccount, bytes memory account) = leaves.ofKind(index, LedgerLeaves.ACCOUNT);
        return isAccount && account.get(LedgerLeaves.OWNER) == owner;
    }
}
