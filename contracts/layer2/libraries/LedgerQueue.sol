// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerAuthority} from "./LedgerAuthority.sol";
import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerResult} from "./LedgerResult.sol";
import {LedgerTransaction, LedgerTx} from "./LedgerTransaction.sol";
import {LedgerTransfers} from "./LedgerTransfers.sol";

/// @title Execution of the forced queue's entries on the ledger
/// @notice Only layer 1 creates these bytes. Twin of `protocol/layer2/transactions/entries.ts` and `queue.ts`.
library LedgerQueue {
    using LedgerLeaves for Leaves;
    using LedgerLeaves for bytes;

    uint256 internal constant DEPOSIT = 1;
    uint256 internal constant ITEM_DEPOSIT = 2;
    uint256 internal constant FORCED = 3;
    uint256 internal constant LIST_GAME = 4;
    uint256 internal constant ALLOW = 5;

    /// @dev Fields are encoded as in `LedgerLeaves`: offset and length.
    uint256 private constant QUEUED_AT = (0 << 8) | 8;
    uint256 private constant KIND = (8 << 8) | 1;
    /// @dev The receiver, or the sender of a forced transaction.
    uint256 private constant WHO = (9 << 8) | 20;
    uint256 private constant FORCED_OFFSET = 29;
    uint256 private constant NONCE_BYTES = 8;
    uint256 private constant HASH_BYTES = 32;
    uint256 private constant TARGET = (29 << 8) | 4;
    uint256 private constant DEPOSIT_ASSET = (33 << 8) | 4;
    uint256 private constant DEPOSIT_AMOUNT = (37 << 8) | 16;
    uint256 private constant DEPOSIT_ID = (33 << 8) | 32;
    uint256 private constant DEPOSIT_ITEMS = (65 << 8) | 8;

    function kindOf(bytes memory entry) internal pure returns (uint256) {
        return entry.get(KIND);
    }

    function queuedAt(bytes memory entry) internal pure returns (uint256) {
        return entry.get(QUEUED_AT);
    }

    /// @notice Decodes a forced entry; `ok` is false unless its bytes are exactly one transaction, with or without the
    /// hash of its context and a nonce after it.
    /// @dev `lastNonce` is that nonce, or `LedgerAuthority.ANY_NONCE` if there is none.
    function forced(
        bytes memory entry
    ) internal pure returns (bool ok, LedgerTx memory transaction, address sender, uint256 lastNonce) {
        uint256 end;
        (ok, transaction, end) = LedgerTransaction.read(entry, FORCED_OFFSET, false);
        lastNonce = LedgerAuthority.ANY_NONCE;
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

    /// @notice Executes an entry that is not a forced transaction.
    function consume(Leaves memory leaves, bytes memory entry) internal pure returns (uint256) {
        uint256 kind = kindOf(entry);
        if (kind == DEPOSIT) return _deposit(leaves, entry);
        if (kind == LIST_GAME) return _list(leaves, entry);
        return _depositItem(leaves, entry, kind == ALLOW ? LedgerLeaves.ALLOWANCE : LedgerLeaves.ITEM);
    }

    /// @dev Credits the named balance if it has the right owner and asset; otherwise opens a new account.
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

    /// @dev Adds a new leaf to the named account if it is the receiver's; otherwise to a new account.
    function _depositItem(Leaves memory leaves, bytes memory entry, uint256 kind) private pure returns (uint256) {
        if (!leaves.hasRoom(2)) return LedgerResult.TREE_FULL;
        (uint256 account, uint256 owner) = (entry.get(TARGET), entry.get(WHO));
        if (!_owns(leaves, account, owner)) account = leaves.append(LedgerLeaves.account(address(uint160(owner))));
        leaves.append(LedgerLeaves.item(kind, account, entry.get(DEPOSIT_ID), entry.get(DEPOSIT_ITEMS)));
        return LedgerResult.APPLIED;
    }

    /// @dev The entry has the fields of the new leaf in the same order, except for the game's fees.
    function _list(Leaves memory leaves, bytes memory entry) private pure returns (uint256) {
        if (!leaves.hasRoom(1)) return LedgerResult.TREE_FULL;
        bytes memory leaf = new bytes(55);
        leaf[0] = bytes1(uint8(LedgerLeaves.GAME));
        assembly ("memory-safe") {
            mcopy(add(leaf, 33), add(entry, 41), 38)
        }
        leaves.append(leaf);
        return LedgerResult.APPLIED;
    }

    function _owns(Leaves memory leaves, uint256 index, uint256 owner) private pure returns (bool) {
        (bool isAccount, bytes memory account) = leaves.ofKind(index, LedgerLeaves.ACCOUNT);
        return isAccount && account.get(LedgerLeaves.OWNER) == owner;
    }
}
