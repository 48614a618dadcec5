// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {BatchContext} from "../../../contracts/layer2/libraries/LedgerAuthority.sol";
import {LedgerLeaves as Leaf, Leaves} from "../../../contracts/layer2/libraries/LedgerLeaves.sol";
import {LedgerQueue} from "../../../contracts/layer2/libraries/LedgerQueue.sol";
import {LedgerTransaction as Tx} from "../../../contracts/layer2/libraries/LedgerTransaction.sol";
import {Campaign} from "../support/Campaign.sol";
import {Transition} from "../support/Transition.sol";

/// @notice Keeps a small layer 2 state, and draws transactions that are mostly valid in it. A transaction that needs
/// authorization takes the form of a forced one, so no signatures are involved.
/// @dev Game sessions have no items or invited players, and game moves are never halted.
abstract contract LedgerCampaign is Campaign {
    using Leaf for bytes;

    /// @dev A segment with one transaction or one L1 queue entry.
    /// @param account The index of the account on whose behalf the transaction is sent.
    /// @param slot The signer slot that the transaction names.
    /// @param isAuthorized False if the sender is not the signer in that slot.
    struct Segment {
        bytes body;
        bytes[] entries;
        uint256 account;
        uint256 slot;
        bool isAuthorized;
    }

    uint256 internal constant MAX_LEAVES = 56;
    /// @dev The two assets are 0 and 1. This stands for the only item wherever amounts are listed by asset.
    uint256 internal constant ITEMS = 2;
    uint64 internal constant GAME_ID = 1;
    uint256 internal constant ITEM_ID = (uint256(GAME_ID) << 192) | (1 << 128);
    uint256 private constant ANY = type(uint256).max;

    Transition internal _transition;
    /// @dev All leaves that were ever used, followed by the two empty ones that a transaction may append.
    bytes[] internal _leaves = new bytes[](3);
    uint256 internal _burnedItems;

    function _isFull() internal view returns (bool) {
        return _leaves.length >= MAX_LEAVES;
    }

    /// @dev Draws a transaction type that moves an existing game session forward, or opens one if there is none.
    function _playKind(bytes[] memory leaves) internal returns (uint256) {
        bytes memory session = leaves[_find(leaves, Leaf.SESSION, 0, ANY)];
        if (_kindOf(session) != Leaf.SESSION || _oneIn(12)) return Tx.SESSION_OPEN;
        if (session.get(Leaf.PHASE) == Leaf.WAITING) return _oneIn(8) ? Tx.SESSION_LEAVE : Tx.SESSION_JOIN;
        return _oneIn(2) ? Tx.SESSION_MOVE : Tx.SESSION_TIMEOUT + _draw(2);
    }

    function _drawSegment(bytes[] memory leaves, uint256 kind) internal returns (Segment memory segment) {
        bytes memory fields;
        if (kind <= Tx.WITHDRAW) (segment.account, fields) = _drawPayment(leaves, kind);
        else if (kind >= Tx.SESSION_OPEN && (kind <= Tx.SESSION_SETTLE || kind == Tx.GIVE_SEAT)) {
            (segment.account, fields) = _drawPlay(leaves, kind);
        } else if (kind == Tx.CHANGE_OWNER || kind == Tx.GRANT_KEY || kind == Tx.REVOKE_KEY) {
            (segment.account, fields) = _drawAccountChange(leaves, kind);
        } else if (kind == Tx.COLLECT_FEES) {
            fields = abi.encodePacked(_find(leaves, _oneIn(2) ? Leaf.GAME : Leaf.MARKET, 0, ANY));
        } else (segment.account, fields) = _drawItemChange(leaves, kind);

        if (!Tx.isSigned(kind) && _oneIn(2)) segment.body = abi.encodePacked(uint8(0), uint8(kind), fields);
        else _force(leaves, segment, kind, fields);
    }

    function _entrySegment(bytes memory entry) internal pure returns (Segment memory segment) {
        (segment.body, segment.entries) = (hex"01", new bytes[](1));
        segment.entries[0] = entry;
    }

    /// @dev Executes a segment without storing the result. `failure` is the revert data if the transition reverted.
    function _execute(
        bytes[] memory leaves,
        Segment memory segment
    ) internal view returns (bytes[] memory next, bool isApplied, bytes memory failure) {
        try _transition.execute(_witness(leaves), _context(segment), segment.body, segment.entries) returns (
            Leaves memory result,
            uint256[] memory codes
        ) {
            next = new bytes[](result.next + 2);
            for (uint256 i = 0; i < result.next; ++i) next[i] = result.leaves[i];
            isApplied = codes.length != 0 && codes[0] == 0;
        } catch (bytes memory reason) {
            return (leaves, false, bytes.concat(reason, hex"00"));
        }
    }

    function _store(bytes[] memory before, bytes[] memory next) internal {
        for (uint256 i = 0; i < next.length; ++i) {
            if (i >= before.length) _leaves.push(next[i]);
            else if (keccak256(before[i]) != keccak256(next[i])) _leaves[i] = next[i];
        }
    }

    /// @dev Adds the items that an applied segment burned to `_burnedItems`.
    function _countBurn(Segment memory segment) internal {
        if (segment.entries.length == 0 || LedgerQueue.kindOf(segment.entries[0]) != LedgerQueue.FORCED) return;
        if (uint8(segment.entries[0][29]) % Tx.TYPES == Tx.ITEM_BURN) {
            _burnedItems += segment.entries[0].get((34 << 8) | 8);
        }
    }

    function _context(Segment memory segment) internal view returns (BatchContext memory context) {
        (context.time, context.queueTime, context.queueTo) = (block.timestamp, block.timestamp, segment.entries.length);
    }

    function _witness(bytes[] memory leaves) internal pure returns (Leaves memory witness) {
        witness = Leaves(new uint256[](leaves.length), leaves, leaves.length - 2, 0);
        for (uint256 i = 0; i < leaves.length; ++i) witness.indices[i] = i;
    }

    /// @dev Returns what a leaf is worth. `asset` is `ITEMS` for items.
    function _valueOf(bytes[] memory leaves, uint256 index) internal pure returns (uint256 asset, uint256 amount) {
        bytes memory leaf = leaves[index];
        uint256 kind = _kindOf(leaf);
        if (kind == Leaf.BALANCE) return (leaf.get(Leaf.ASSET), leaf.get(Leaf.AMOUNT));
        if (kind <= Leaf.ACCOUNT) return (0, 0);
        if (kind == Leaf.ITEM || kind == Leaf.ALLOWANCE) return (ITEMS, leaf.get(Leaf.ITEM_AMOUNT));
        if (kind == Leaf.GAME) return (leaf.get(Leaf.GAME_ASSET), leaf.get(Leaf.FEES));
        if (kind == Leaf.EXIT) return (leaf.get(Leaf.EXIT_ASSET), leaf.get(Leaf.EXIT_AMOUNT));
        if (kind == Leaf.ITEM_EXIT) return (ITEMS, leaf.get(Leaf.EXIT_ITEM_AMOUNT));
        if (kind == Leaf.FEE_EXIT) return (leaf.get(Leaf.FEE_EXIT_ASSET), leaf.get(Leaf.FEE_EXIT_AMOUNT));
        if (kind == Leaf.SESSION) {
            asset = leaves[leaf.get(Leaf.SESSION_GAME)].get(Leaf.GAME_ASSET);
            return (asset, leaf.get(Leaf.STAKE) * leaf.get(Leaf.JOINED));
        }
        if (kind == Leaf.MARKET || kind == Leaf.MARKET_EXIT) {
            return (leaf.get(Leaf.MARKET_ASSET), leaf.get(Leaf.ROYALTIES) + leaf.get(Leaf.MARKET_FEES));
        }
    }

    function _kindOf(bytes memory leaf) internal pure returns (uint256 kind) {
        return leaf.length == 0 ? 0 : uint8(leaf[0]);
    }

    /// @dev Returns the index of a random leaf of this kind whose `field` has this `value`, which can be `ANY`. Returns
    /// the index of an arbitrary leaf if there is none, and occasionally even if there is one.
    function _find(bytes[] memory leaves, uint256 kind, uint256 field, uint256 value) internal returns (uint32) {
        uint256 start = _draw(leaves.length);
        if (_oneIn(30)) return uint32(start);
        for (uint256 i = 0; i < leaves.length; ++i) {
            uint256 index = (start + i) % leaves.length;
            if (_kindOf(leaves[index]) == kind && (value == ANY || leaves[index].get(field) == value)) {
                return uint32(index);
            }
        }
        return uint32(start);
    }

    function _any(bytes[] memory leaves, uint256 kind) internal returns (uint32) {
        return _find(leaves, kind, 0, ANY);
    }

    /// @dev Wraps a transaction in a forced L1 queue entry. Its sender is the owner, a session key or a stranger.
    function _force(bytes[] memory leaves, Segment memory segment, uint256 kind, bytes memory fields) private {
        bytes memory account = segment.account < leaves.length ? leaves[segment.account] : bytes("");
        uint160 sender = 0xbad;
        if (Tx.isSigned(kind) && _kindOf(account) == Leaf.ACCOUNT) {
            segment.slot = account.slots() != 0 && _oneIn(2) ? 1 : 0;
            segment.isAuthorized = !_oneIn(16);
            if (segment.isAuthorized) sender = uint160(account.get(segment.slot == 0 ? Leaf.OWNER : Leaf.KEY));
        }
        bytes memory transaction = abi.encodePacked(uint8(kind + Tx.TYPES * segment.slot), fields);
        if ((kind >= Tx.SESSION_JOIN && kind <= Tx.SESSION_MOVE) || kind == Tx.GIVE_SEAT) {
            try _transition.contextHashOf(_witness(leaves), transaction) returns (bytes32 contextHash) {
                transaction = bytes.concat(transaction, contextHash);
            } catch {}
        }
        (segment.body, segment.entries) = (hex"01", new bytes[](1));
        segment.entries[0] = abi.encodePacked(uint64(block.timestamp), uint8(LedgerQueue.FORCED), sender, transaction);
    }

    function _drawPayment(bytes[] memory leaves, uint256 kind) private returns (uint256 account, bytes memory fields) {
        uint32 from = _any(leaves, Leaf.BALANCE);
        account = leaves[from].get(Leaf.HOLDER);
        if (kind == Tx.TRANSFER) {
            uint32 to = _find(leaves, Leaf.BALANCE, Leaf.ASSET, _oneIn(8) ? ANY : leaves[from].get(Leaf.ASSET));
            fields = abi.encodePacked(from, to, _price());
        } else if (kind == Tx.TRANSFER_TO_NEW) fields = abi.encodePacked(from, _anyActor(), _price());
        else if (kind == Tx.OPEN_BALANCE) {
            account = _any(leaves, Leaf.ACCOUNT);
            fields = abi.encodePacked(uint32(account), uint32(_draw(2)));
        } else {
            uint128 amount = _price() >> 5;
            fields = abi.encodePacked(from, amount, _anyActor(), uint128(_draw(amount) / 10));
            fields = abi.encodePacked(fields, uint64(block.timestamp + _draw(13 hours)));
        }
    }

    function _drawAccountChange(bytes[] memory leaves, uint256 kind) private returns (uint32 account, bytes memory) {
        account = _any(leaves, Leaf.ACCOUNT);
        if (kind == Tx.CHANGE_OWNER) return (account, abi.encodePacked(account, _anyActor()));
        if (kind == Tx.REVOKE_KEY) return (account, abi.encodePacked(account, uint8(1)));
        bytes memory key = abi.encodePacked(account, uint8(1), uint160(0xc000 + _draw(2)), type(uint64).max);
        uint8 scope = _oneIn(2) ? 7 : uint8(_draw(8));
        return (account, abi.encodePacked(key, scope, uint64(0), uint32(_draw(4) / 3), uint128(_price() >> 4)));
    }

    function _drawItemChange(bytes[] memory leaves, uint256 kind) private returns (uint256 account, bytes memory) {
        uint32 item = _any(leaves, kind == Tx.ITEM_MINT ? Leaf.ALLOWANCE : Leaf.ITEM);
        account = leaves[item].get(Leaf.HOLDER);
        uint64 amount = uint64(_draw(8));
        if (kind == Tx.ITEM_BURN) return (account, abi.encodePacked(item, amount));
        if (kind == Tx.ITEM_WITHDRAW) return (account, abi.encodePacked(item, amount, _anyActor()));
        if (kind == Tx.ITEM_BUY) return _drawPurchase(leaves);
        if (kind == Tx.ITEM_OFFER) {
            bytes memory offer = abi.encodePacked(item, amount, _find(leaves, Leaf.BALANCE, Leaf.HOLDER, account));
            offer = abi.encodePacked(offer, _any(leaves, Leaf.MARKET), uint40(_amount(9_999) << 5));
            return (account, abi.encodePacked(offer, type(uint64).max, address(0)));
        }
        uint32 to = _any(leaves, Leaf.ACCOUNT);
        if (kind == Tx.ITEM_MINT) return (account, abi.encodePacked(item, to, amount));
        uint32 into = _oneIn(2) ? 0 : _find(leaves, Leaf.ITEM, Leaf.HOLDER, to);
        return (account, abi.encodePacked(item, to, into, amount));
    }

    function _drawPurchase(bytes[] memory leaves) private returns (uint256 account, bytes memory fields) {
        uint32 item = _any(leaves, Leaf.ITEM);
        for (uint256 i = 0; i < 3 && leaves[item].length == Leaf.ITEM_BYTES; ++i) item = _any(leaves, Leaf.ITEM);
        uint32 pay = _find(leaves, Leaf.BALANCE, Leaf.ASSET, _oneIn(8) ? 1 : 0);
        account = leaves[pay].get(Leaf.HOLDER);
        fields = abi.encodePacked(item, _oneIn(2) ? 0 : _find(leaves, Leaf.ITEM, Leaf.HOLDER, account));
        uint40 price = uint40(leaves[item].get(Leaf.OFFER_PRICE) << 5);
        fields = abi.encodePacked(fields, uint64(1 + _draw(2)), pay, price, type(uint64).max);
    }

    function _drawPlay(bytes[] memory leaves, uint256 kind) private returns (uint256 account, bytes memory fields) {
        if (kind == Tx.SESSION_OPEN) return _drawOpening(leaves);
        uint32 session = _any(leaves, Leaf.SESSION);
        (uint8 player, uint32 balance) = (0, 0);
        if (_kindOf(leaves[session]) == Leaf.SESSION) {
            player = uint8(_draw(leaves[session].get(Leaf.JOINED)));
            balance = uint32(leaves[session].seat(player));
        }
        if (kind == Tx.SESSION_JOIN) {
            balance = _find(leaves, Leaf.BALANCE, Leaf.ASSET, _oneIn(8) ? ANY : leaves[balance].get(Leaf.ASSET));
            fields = abi.encodePacked(balance, uint32(0), type(uint64).max);
        } else if (kind == Tx.SESSION_LEAVE) fields = abi.encodePacked(balance);
        else if (kind == Tx.SESSION_MOVE) fields = abi.encodePacked(player, uint8(2), uint16(_draw(1 << 16)));
        else if (kind == Tx.GIVE_SEAT) fields = abi.encodePacked(player, uint8(_draw(2)));
        return (leaves[balance].get(Leaf.HOLDER), abi.encodePacked(session, fields));
    }

    function _drawOpening(bytes[] memory leaves) private returns (uint256 account, bytes memory fields) {
        uint32 balance = _any(leaves, Leaf.BALANCE);
        uint32 game = _find(leaves, Leaf.GAME, Leaf.GAME_ASSET, leaves[balance].get(Leaf.ASSET));
        fields = abi.encodePacked(balance, game, _price(), uint8(_oneIn(4) ? 3 : 2), uint32(60), uint32(6_000));
        // The session has no setup, no items and no invited players.
        fields = abi.encodePacked(fields, uint48(0), uint64(block.timestamp + _draw(5 days)), uint8(0));
        return (leaves[balance].get(Leaf.HOLDER), fields);
    }

    /// @dev Returns an amount of up to 100,000 in the compact encoding of transactions.
    function _price() private returns (uint40) {
        return uint40((1 + _draw(100_000)) << 5);
    }
}
