// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {LedgerLeaves, Leaves} from "./LedgerLeaves.sol";
import {LedgerTransaction, LedgerTx} from "./LedgerTransaction.sol";

/// @title Signed context of the leaves that a transaction refers to
/// @notice A transaction refers to leaves by index, so its signature also covers key values from those leaves. This
/// keeps the signature bound to the same owners, assets and games even if transactions are reordered and leaf indices
/// change. `protocol/layer2/transactions/leafContext.ts` implements the same logic in TypeScript.
library LedgerLeafContext {
    using LedgerLeaves for Leaves;
    using LedgerLeaves for bytes;

    /// @param transaction A transaction whose leaves the caller has already checked to be of the expected kinds.
    /// @return leafContext The context values, as one 32-byte word each, in the order in which they follow the
    /// transaction's fields in the EIP-712 struct.
    function wordsOf(
        Leaves memory leaves,
        LedgerTx memory transaction
    ) internal pure returns (bytes memory leafContext) {
        uint256 kind = transaction.kind;
        uint256[11] memory v = transaction.values;
        if (kind == LedgerTransaction.TRANSFER) {
            bytes memory to = leaves.at(v[1]);
            return _two(_ownerOf(leaves, to.get(LedgerLeaves.HOLDER)), to.get(LedgerLeaves.ASSET));
        }
        if (kind == LedgerTransaction.SESSION_MOVE) return _session(leaves, leaves.at(v[0]));
        if (kind == LedgerTransaction.TRANSFER_TO_NEW || kind == LedgerTransaction.WITHDRAW) {
            return _one(leaves.at(v[0]).get(LedgerLeaves.ASSET));
        }
        if (kind == LedgerTransaction.ITEM_MINT || kind == LedgerTransaction.ITEM_TRANSFER) {
            return _two(idOf(leaves, v[0]), _ownerOf(leaves, v[1]));
        }
        if (kind == LedgerTransaction.ITEM_BURN || kind == LedgerTransaction.ITEM_WITHDRAW) {
            return _one(idOf(leaves, v[0]));
        }
        if (kind == LedgerTransaction.ITEM_BUY) {
            uint256 seller = _ownerOf(leaves, leaves.at(v[0]).get(LedgerLeaves.HOLDER));
            return _and(_two(idOf(leaves, v[0]), leaves.at(v[3]).get(LedgerLeaves.ASSET)), seller);
        }
        if (kind == LedgerTransaction.ITEM_OFFER) {
            bytes memory market = leaves.at(v[3]);
            return
                _and(_two(idOf(leaves, v[0]), market.get(LedgerLeaves.MARKET_ASSET)), market.get(LedgerLeaves.FEE_BPS));
        }
        if (kind == LedgerTransaction.SESSION_OPEN) return _and(_terms(leaves.at(v[1])), idOf(leaves, v[7]));
        if (kind == LedgerTransaction.SESSION_JOIN) {
            bytes memory session = leaves.at(v[0]);
            leafContext = _and(_session(leaves, session), session.get(LedgerLeaves.START_BY));
            leafContext = _and(leafContext, uint256(keccak256(session.guestsOf())));
            leafContext = _and(leafContext, uint256(keccak256(session.stateOf())));
            return _and(_and(leafContext, uint256(keccak256(session.itemsOf()))), idOf(leaves, v[2]));
        }
        if (kind == LedgerTransaction.SESSION_LEAVE || kind == LedgerTransaction.GIVE_SEAT) {
            return _one(leaves.at(v[0]).get(LedgerLeaves.OPENING));
        }
        // The other signed transaction types refer only to the signer's own account, so their context is empty.
        return leafContext;
    }

    /// @notice Returns the item ID in the item or allowance leaf at index `item`, or 0 if the index is 0.
    function idOf(Leaves memory leaves, uint256 item) internal pure returns (uint256) {
        return item == 0 ? 0 : leaves.at(item).get(LedgerLeaves.ITEM_ID);
    }

    /// @dev Encodes a session's game, its settings and its session ID (`OPENING`) as context words.
    function _session(Leaves memory leaves, bytes memory session) private pure returns (bytes memory words) {
        words = _and(_terms(leaves.at(session.get(LedgerLeaves.SESSION_GAME))), session.get(LedgerLeaves.STAKE));
        words = _and(_and(words, session.get(LedgerLeaves.PLAYERS)), session.get(LedgerLeaves.MOVE_SECONDS));
        return _and(_and(words, session.get(LedgerLeaves.LIFE_SECONDS)), session.get(LedgerLeaves.OPENING));
    }

    function _terms(bytes memory game) private pure returns (bytes memory words) {
        words = _two(game.get(LedgerLeaves.GAME_ID), game.get(LedgerLeaves.RULES));
        return _and(_and(words, game.get(LedgerLeaves.RAKE_BPS)), game.get(LedgerLeaves.GAME_ASSET));
    }

    function _ownerOf(Leaves memory leaves, uint256 account) private pure returns (uint256) {
        return leaves.at(account).get(LedgerLeaves.OWNER);
    }

    function _one(uint256 word) private pure returns (bytes memory) {
        return abi.encode(word);
    }

    function _two(uint256 first, uint256 second) private pure returns (bytes memory) {
        return _and(_one(first), second);
    }

    function _and(bytes memory words, uint256 word) private pure returns (bytes memory) {
        return abi.encodePacked(words, word);
    }
}
