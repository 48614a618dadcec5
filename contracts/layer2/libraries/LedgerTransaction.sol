// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {CompactSignature} from "../../crosschain/libraries/CompactSignature.sol";
import {LedgerLeaves} from "./LedgerLeaves.sol";

/// @notice A decoded transaction of a segment or of a forced entry.
/// @param kind Its type.
/// @param slot Slot of the key that signs; 0 for the owner.
/// @param values Its fields in their order; a field of bytes is represented by its hash.
/// @param count Number of its fields.
/// @param data Content of the first field of bytes, if there is one.
/// @param guests Content of the second one.
/// @param signature 64 bytes; none if it is not signed, or if layer 1 has authenticated the signer.
/// @param at Leaf that the poster chose for a `SessionOpen`; 0 for a new one.
/// @param contextHash Hash of the leaves' context that the sender of a forced transaction expects; zero for any.
struct LedgerTx {
    uint256 kind;
    uint256 slot;
    uint256[11] values;
    uint256 count;
    bytes data;
    bytes guests;
    bytes signature;
    uint256 at;
    bytes32 contextHash;
}

/// @title Layer-2 transactions: bytes, fields, EIP-712
/// @notice Implements the table in contracts/layer2/DESIGN.md. Twin: `protocol/layer2/transactions/transactions.ts`.
library LedgerTransaction {
    uint256 internal constant TRANSFER = 1;
    uint256 internal constant TRANSFER_TO_NEW = 2;
    uint256 internal constant OPEN_BALANCE = 3;
    uint256 internal constant WITHDRAW = 4;
    uint256 internal constant ITEM_MINT = 5;
    uint256 internal constant ITEM_TRANSFER = 6;
    uint256 internal constant ITEM_BURN = 7;
    uint256 internal constant CHANGE_OWNER = 8;
    uint256 internal constant ITEM_WITHDRAW = 9;
    uint256 internal constant GRANT_KEY = 10;
    uint256 internal constant REVOKE_KEY = 11;
    uint256 internal constant SESSION_OPEN = 12;
    uint256 internal constant SESSION_JOIN = 13;
    uint256 internal constant SESSION_LEAVE = 14;
    uint256 internal constant SESSION_MOVE = 15;
    uint256 internal constant SESSION_TIMEOUT = 16;
    uint256 internal constant SESSION_SETTLE = 17;
    uint256 internal constant COLLECT_FEES = 18;
    uint256 internal constant ITEM_OFFER = 19;
    uint256 internal constant ITEM_BUY = 20;
    uint256 internal constant GIVE_SEAT = 21;
    /// @notice A first byte is `kind + TYPES · slot`.
    uint256 internal constant TYPES = 32;
    /// @notice Key slots of an account.
    uint256 internal constant MAX_KEYS = 4;
    /// @dev First byte of the prefix that names the leaf for a `SessionOpen`.
    uint256 private constant AT = 128;
    uint256 private constant AT_BYTES = 5;

    /// @dev Types of fields. A transaction's layout has four bits per field, the first field lowest.
    uint256 private constant U8 = 1;
    uint256 private constant U32 = 2;
    uint256 private constant U64 = 3;
    uint256 private constant U128 = 4;
    uint256 private constant F40 = 5;
    uint256 private constant ADDRESS = 6;
    uint256 private constant BYTES8 = 7;
    uint256 private constant GUESTS = 8;

    uint256 private constant FIELD_BITS = 4;
    uint256 private constant FIELD_MASK = 15;

    /// @notice Decodes a transaction of a segment, with its prefix and its signature; returns the same as `read`.
    function readSigned(
        bytes memory data,
        uint256 offset
    ) internal pure returns (bool ok, LedgerTx memory transaction, uint256 end) {
        bool isPlaced = offset + AT_BYTES < data.length && _integer(data, offset, 1) == AT;
        (ok, transaction, end) = read(data, isPlaced ? offset + AT_BYTES : offset);
        if (isPlaced) {
            transaction.at = _integer(data, offset + 1, 4);
            ok = ok && transaction.at != 0 && transaction.kind == SESSION_OPEN;
        }
        if (!ok || !isSigned(transaction.kind)) return (ok, transaction, end);
        if (end + CompactSignature.BYTES > data.length) return (false, transaction, end);
        transaction.signature = LedgerLeaves.slice(data, end, CompactSignature.BYTES);
        end += CompactSignature.BYTES;
    }

    /// @notice Decodes the transaction of `data` at `offset`, without its signature.
    /// @return ok False if its type or slot is unknown, an amount is out of range or not canonical, or it is truncated.
    /// @return transaction The transaction.
    /// @return end Offset of its end.
    function read(
        bytes memory data,
        uint256 offset
    ) internal pure returns (bool ok, LedgerTx memory transaction, uint256 end) {
        if (offset >= data.length) return (false, transaction, offset);
        uint256 first = _integer(data, offset, 1);
        (transaction.kind, transaction.slot) = (first % TYPES, first / TYPES);
        if (transaction.slot > (isSigned(transaction.kind) ? MAX_KEYS : 0)) return (false, transaction, offset);
        end = offset + 1;
        for (uint256 fields = _layout(transaction.kind); fields != 0; fields >>= FIELD_BITS) {
            uint256 i = transaction.count++;
            (ok, transaction.values[i], end) = _readField(transaction, data, fields & FIELD_MASK, end);
            if (!ok) break;
        }
    }

    function isSigned(uint256 kind) internal pure returns (bool) {
        return kind < SESSION_TIMEOUT || kind > COLLECT_FEES;
    }

    /// @notice EIP-712 digest of `transaction` for the signature of an account.
    /// @param leafContext Context of the leaves that it names, from `LedgerLeafContext`.
    /// @param signerAccount The signing account: its leaf, its owner, the slot, the nonce.
    function digest(
        LedgerTx memory transaction,
        bytes memory leafContext,
        uint256[4] memory signerAccount,
        bytes32 separator
    ) internal pure returns (bytes32) {
        bytes32 typeHash = _typeHash(transaction.kind);
        bytes memory fields = LedgerLeaves.slice(abi.encode(transaction.values), 0, 32 * transaction.count);
        bytes32 structHash = keccak256(abi.encodePacked(typeHash, fields, leafContext, signerAccount));
        return keccak256(abi.encodePacked(hex"1901", separator, structHash));
    }

    function _readField(
        LedgerTx memory transaction,
        bytes memory data,
        uint256 field,
        uint256 offset
    ) private pure returns (bool ok, uint256 value, uint256 end) {
        uint256 size = _size(field);
        end = offset + size;
        if (end > data.length) return (false, 0, offset);
        value = _integer(data, offset, size);
        if (field == F40) {
            // Each amount has one encoding: the one with the smallest exponent.
            if (value & 31 != 0 && (value >> 5) * 10 < 1 << 35) return (false, 0, offset);
            // No overflow: 2^35 · 10^31 is far below 2^256.
            value = (value >> 5) * 10 ** (value & 31);
            if (value > type(uint128).max) return (false, 0, offset);
        } else if (field >= BYTES8) {
            if (end + value > data.length) return (false, 0, offset);
            bytes memory content = LedgerLeaves.slice(data, end, value);
            if (field == GUESTS) transaction.guests = content;
            else transaction.data = content;
            end += value;
            value = uint256(keccak256(content));
        }
        return (true, value, end);
    }

    function _integer(bytes memory data, uint256 offset, uint256 size) private pure returns (uint256 value) {
        assembly ("memory-safe") {
            value := shr(sub(256, mul(8, size)), mload(add(add(data, 32), offset)))
        }
    }

    function _size(uint256 field) private pure returns (uint256) {
        if (field == U32) return 4;
        if (field == F40) return 5;
        if (field == U64) return 8;
        if (field == U128) return 16;
        if (field == ADDRESS) return 20;
        // U8, and the length of a field of bytes.
        return 1;
    }

    /// @dev Layout of a type; zero for an unknown one.
    function _layout(uint256 kind) private pure returns (uint256 fields) {
        if (kind == TRANSFER) return U32 | (U32 << 4) | (F40 << 8);
        if (kind == SESSION_MOVE) return U32 | (U8 << 4) | (BYTES8 << 8);
        if (kind == TRANSFER_TO_NEW) return U32 | (ADDRESS << 4) | (F40 << 8);
        if (kind == OPEN_BALANCE) return U32 | (U32 << 4);
        if (kind == WITHDRAW) return U32 | (U128 << 4) | (ADDRESS << 8) | (U128 << 12);
        if (kind == ITEM_MINT) return U32 | (U32 << 4) | (U64 << 8);
        if (kind == ITEM_TRANSFER) return U32 | (U32 << 4) | (U32 << 8) | (U64 << 12);
        if (kind == ITEM_BURN) return U32 | (U64 << 4);
        if (kind == CHANGE_OWNER) return U32 | (ADDRESS << 4);
        if (kind == ITEM_WITHDRAW) return U32 | (U64 << 4) | (ADDRESS << 8);
        if (kind == GRANT_KEY)
            return
                U32 | (U8 << 4) | (ADDRESS << 8) | (U64 << 12) | (U8 << 16) | (U64 << 20) | (U32 << 24) | (U128 << 28);
        if (kind == REVOKE_KEY) return U32 | (U8 << 4);
        if (kind == SESSION_OPEN)
            return
                U32 |
                (U32 << 4) |
                (F40 << 8) |
                (U8 << 12) |
                (U32 << 16) |
                (U32 << 20) |
                (BYTES8 << 24) |
                (U32 << 28) |
                (U8 << 32) |
                (U64 << 36) |
                (GUESTS << 40);
        if (kind == SESSION_JOIN) return U32 | (U32 << 4) | (U32 << 8) | (U64 << 12);
        if (kind == SESSION_LEAVE) return U32 | (U32 << 4);
        if (kind == ITEM_OFFER)
            return U32 | (U64 << 4) | (U32 << 8) | (U32 << 12) | (F40 << 16) | (U64 << 20) | (ADDRESS << 24);
        if (kind == ITEM_BUY) return U32 | (U32 << 4) | (U64 << 8) | (U32 << 12) | (F40 << 16) | (U64 << 20);
        if (kind == GIVE_SEAT) return U32 | (U8 << 4) | (U8 << 8);
        return isSigned(kind) ? 0 : U32;
    }

    function _typeHash(uint256 kind) private pure returns (bytes32) {
        if (kind == TRANSFER)
            return
                keccak256(
                    "Transfer(uint32 from,uint32 to,uint128 amount,address receiver,uint32 asset,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == SESSION_MOVE)
            return
                keccak256(
                    "SessionMove(uint32 session,uint8 player,bytes move,uint64 gameId,address rules,uint16 rakeBps,uint32 asset,uint128 stake,uint8 players,uint32 moveSeconds,uint32 lifeSeconds,uint256 opening,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == TRANSFER_TO_NEW)
            return
                keccak256(
                    "TransferToNew(uint32 from,address to,uint128 amount,uint32 asset,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == OPEN_BALANCE)
            return
                keccak256(
                    "OpenBalance(uint32 account,uint32 asset,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == WITHDRAW)
            return
                keccak256(
                    "Withdraw(uint32 from,uint128 amount,address receiver,uint128 fee,uint32 asset,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == ITEM_MINT)
            return
                keccak256(
                    "ItemMint(uint32 allowance,uint32 to,uint64 amount,uint256 id,address receiver,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == ITEM_TRANSFER)
            return
                keccak256(
                    "ItemTransfer(uint32 item,uint32 to,uint32 into,uint64 amount,uint256 id,address receiver,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == ITEM_BURN)
            return
                keccak256(
                    "ItemBurn(uint32 item,uint64 amount,uint256 id,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == CHANGE_OWNER)
            return
                keccak256(
                    "ChangeOwner(uint32 account,address to,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == ITEM_WITHDRAW)
            return
                keccak256(
                    "ItemWithdraw(uint32 item,uint64 amount,address receiver,uint256 id,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == GRANT_KEY)
            return
                keccak256(
                    "GrantKey(uint32 account,uint8 slot,address key,uint64 expiry,uint8 scope,uint64 gameId,uint32 asset,uint128 budget,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == REVOKE_KEY)
            return
                keccak256(
                    "RevokeKey(uint32 account,uint8 slot,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == SESSION_OPEN)
            return
                keccak256(
                    "SessionOpen(uint32 balance,uint32 game,uint128 stake,uint8 players,uint32 moveSeconds,uint32 lifeSeconds,bytes setup,uint32 item,uint8 allowsItems,uint64 startBy,bytes guests,uint64 gameId,address rules,uint16 rakeBps,uint32 asset,uint256 id,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == SESSION_JOIN)
            return
                keccak256(
                    "SessionJoin(uint32 session,uint32 balance,uint32 item,uint64 validUntil,uint64 gameId,address rules,uint16 rakeBps,uint32 asset,uint128 stake,uint8 players,uint32 moveSeconds,uint32 lifeSeconds,uint256 opening,uint64 startBy,bytes guests,bytes setup,bytes items,uint256 id,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == SESSION_LEAVE)
            return
                keccak256(
                    "SessionLeave(uint32 session,uint32 balance,uint256 opening,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == ITEM_OFFER)
            return
                keccak256(
                    "ItemOffer(uint32 item,uint64 amount,uint32 receive,uint32 market,uint128 price,uint64 until,address buyer,uint256 id,uint32 asset,uint16 feeBps,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        if (kind == ITEM_BUY)
            return
                keccak256(
                    "ItemBuy(uint32 item,uint32 into,uint64 amount,uint32 pay,uint128 price,uint64 validUntil,uint256 id,uint32 asset,address seller,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
                );
        return
            keccak256(
                "GiveSeat(uint32 session,uint8 player,uint8 slot,uint256 opening,uint32 holder,address owner,uint8 signerSlot,uint64 nonce)"
            );
    }
}
