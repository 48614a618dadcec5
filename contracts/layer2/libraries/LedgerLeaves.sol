// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @notice The leaves supplied in a fraud proof (the witness), which the execution reads and modifies in memory.
/// @param indices The leaves' indices in the state tree, in strictly ascending order.
/// @param leaves The bytes of the leaf at each index. An empty leaf has length zero.
/// @param next The lowest leaf index that has never been used.
/// @param work The work counter. See `LedgerWork`.
struct Leaves {
    uint256[] indices;
    bytes[] leaves;
    uint256 next;
    uint256 work;
}

/// @title Layout of the layer 2 state leaves, and access to them in memory
/// @notice A leaf consists of a type byte followed by fields at fixed offsets, as specified in
/// `docs/specification/rollup-state.md`. Reading a leaf that is missing from the witness reverts, so a missing leaf is
/// never treated as empty.
library LedgerLeaves {
    uint256 internal constant ACCOUNT = 1;
    uint256 internal constant BALANCE = 2;
    uint256 internal constant ITEM = 3;
    uint256 internal constant ALLOWANCE = 4;
    uint256 internal constant GAME = 5;
    uint256 internal constant SESSION = 6;
    uint256 internal constant EXIT = 7;
    uint256 internal constant ITEM_EXIT = 8;
    uint256 internal constant FEE_EXIT = 9;
    /// @notice A game session that has been paid out according to its outcome. It keeps the fields of a session, but
    /// holds no funds.
    uint256 internal constant FINISHED_SESSION = 10;
    /// @notice The royalty and fee rates for sales of one item in one asset, and the earnings accrued from those sales.
    uint256 internal constant MARKET = 11;
    /// @notice A withdrawal of a market's earnings. It has a copy of the market's fields at the time of collection.
    uint256 internal constant MARKET_EXIT = 12;

    /// @notice Maximum number of leaves. It is one less than 2^32 so that the next unused index also fits in 32 bits.
    uint256 internal constant CAPACITY = (1 << 32) - 1;

    /// @dev A field constant is encoded as `(offset << SIZE_BITS) | length`, with both values in bytes.
    uint256 private constant SIZE_BITS = 8;
    uint256 private constant SIZE_MASK = 255;

    uint256 internal constant KIND = (0 << 8) | 1;

    uint256 internal constant OWNER = (1 << 8) | 20;
    uint256 internal constant NONCE = (21 << 8) | 8;
    uint256 private constant ACCOUNT_BYTES = 29;
    /// @notice Fields of an account's session key in slot 1. Use `ofKey` to get the same field for another slot.
    uint256 internal constant KEY = (29 << 8) | 20;
    uint256 internal constant KEY_EXPIRY = (49 << 8) | 8;
    uint256 internal constant KEY_SCOPE = (57 << 8) | 1;
    uint256 internal constant KEY_GAME = (58 << 8) | 8;
    uint256 internal constant KEY_ASSET = (66 << 8) | 4;
    uint256 internal constant KEY_BUDGET = (70 << 8) | 16;
    uint256 internal constant KEY_NONCE = (86 << 8) | 8;
    uint256 internal constant KEY_BYTES = 65;

    /// @notice Fields of balances, items and allowances.
    uint256 internal constant HOLDER = (1 << 8) | 4;
    uint256 internal constant ASSET = (5 << 8) | 4;
    uint256 internal constant AMOUNT = (9 << 8) | 16;
    /// @notice Fields of items and allowances.
    uint256 internal constant ITEM_ID = (5 << 8) | 32;
    uint256 internal constant ITEM_AMOUNT = (37 << 8) | 8;
    /// @notice Length in bytes of an item leaf without a sale offer. If there is an offer, its fields start at this
    /// offset.
    uint256 internal constant ITEM_BYTES = 45;
    uint256 internal constant OFFER_AMOUNT = (45 << 8) | 8;
    uint256 internal constant OFFER_RECEIVE = (53 << 8) | 4;
    uint256 internal constant OFFER_MARKET = (57 << 8) | 4;
    uint256 internal constant OFFER_FEE_BPS = (61 << 8) | 2;
    uint256 internal constant OFFER_PRICE = (63 << 8) | 16;
    uint256 internal constant OFFER_UNTIL = (79 << 8) | 8;
    uint256 internal constant OFFER_BUYER = (87 << 8) | 20;
    uint256 internal constant OFFER_SIGNER = (107 << 8) | 20;

    uint256 internal constant MARKET_ITEM = (1 << 8) | 32;
    uint256 internal constant MARKET_ASSET = (33 << 8) | 4;
    uint256 internal constant ROYALTY_BPS = (37 << 8) | 2;
    uint256 internal constant FEE_BPS = (39 << 8) | 2;
    uint256 internal constant ROYALTIES = (41 << 8) | 16;
    uint256 internal constant MARKET_FEES = (57 << 8) | 16;

    uint256 internal constant GAME_ID = (1 << 8) | 8;
    uint256 internal constant RULES = (9 << 8) | 20;
    uint256 internal constant GAME_ASSET = (29 << 8) | 4;
    uint256 internal constant RAKE_BPS = (33 << 8) | 2;
    uint256 internal constant CALL_GAS = (35 << 8) | 4;
    uint256 internal constant FEES = (39 << 8) | 16;
    uint256 internal constant RETIRED = (55 << 8) | 1;

    /// @notice Fields of withdrawal leaves, for assets (`EXIT`) and for items (`ITEM_EXIT`).
    uint256 internal constant EXIT_ASSET = (21 << 8) | 4;
    uint256 internal constant EXIT_AMOUNT = (25 << 8) | 16;
    uint256 internal constant EXIT_RECEIVER = (41 << 8) | 20;
    uint256 internal constant EXIT_FEE = (61 << 8) | 16;
    uint256 internal constant EXIT_FILL_DEADLINE = (89 << 8) | 8;
    uint256 internal constant EXIT_BYTES = 97;
    uint256 internal constant EXIT_ITEM = (21 << 8) | 32;
    uint256 internal constant EXIT_ITEM_AMOUNT = (53 << 8) | 8;
    uint256 internal constant EXIT_ITEM_RECEIVER = (61 << 8) | 20;
    /// @notice Fields of a withdrawal of a game's fees (`FEE_EXIT`). Its game ID is read with `GAME_ID`, as in a game
    /// leaf.
    uint256 internal constant FEE_EXIT_ASSET = (9 << 8) | 4;
    uint256 internal constant FEE_EXIT_AMOUNT = (13 << 8) | 16;

    uint256 internal constant SESSION_GAME = (1 << 8) | 4;
    uint256 internal constant STAKE = (5 << 8) | 16;
    uint256 internal constant PLAYERS = (21 << 8) | 1;
    uint256 internal constant JOINED = (22 << 8) | 1;
    uint256 internal constant PHASE = (23 << 8) | 1;
    uint256 internal constant MOVE_SECONDS = (24 << 8) | 4;
    uint256 internal constant LIFE_SECONDS = (28 << 8) | 4;
    uint256 internal constant DEADLINE = (32 << 8) | 8;
    uint256 internal constant ENDS_BY = (40 << 8) | 8;
    /// @notice The session ID: a hash of the opener's account index, owner, signer slot and nonce, and of the game
    /// setup.
    uint256 internal constant OPENING = (48 << 8) | 32;
    uint256 internal constant START_BY = (80 << 8) | 8;
    uint256 internal constant EXTENSIONS = (88 << 8) | 1;
    uint256 internal constant SEATS_OFFSET = 89;
    /// @notice Fields of a session's seat 0. Use `ofSeat` to get the same field for another seat.
    uint256 internal constant SEAT_BALANCE = (89 << 8) | 4;
    uint256 internal constant SEAT_KEY = (93 << 8) | 20;
    uint256 internal constant SEAT_GUEST = (113 << 8) | 1;
    uint256 internal constant SEAT_NONCE = (114 << 8) | 8;
    uint256 internal constant SEAT_BYTES = 33;
    /// @notice Phases of a session.
    uint256 internal constant WAITING = 0;
    uint256 internal constant RUNNING = 1;

    error LeafMissing(uint256 index);
    error LeafTooShort(uint256 length, uint256 required);
    error LeavesNotAscending(uint256 index);
    error LeavesUnpaired(uint256 indices, uint256 leaves);

    /// @notice Reverts unless the indices fit in 32 bits and are strictly ascending, because a leaf that is supplied
    /// twice could have two different values. Also reverts unless there is exactly one leaf per index, because the tree
    /// computation could otherwise read memory beyond the end of the array.
    function requireAscending(Leaves memory self) internal pure {
        if (self.indices.length != self.leaves.length) revert LeavesUnpaired(self.indices.length, self.leaves.length);
        uint256 min = 0;
        for (uint256 i = 0; i < self.indices.length; ++i) {
            uint256 index = self.indices[i];
            if (index < min || index > type(uint32).max) revert LeavesNotAscending(index);
            min = index + 1;
        }
    }

    /// @notice Returns a reference to the bytes of the leaf at `index`, which have length zero if the leaf is empty.
    /// Reverts with `LeafMissing` if the witness does not contain the leaf.
    function at(Leaves memory self, uint256 index) internal pure returns (bytes memory) {
        return self.leaves[_slot(self, index)];
    }

    /// @notice Returns whether the leaf at `index` is of the given kind, and a reference to its bytes.
    function ofKind(Leaves memory self, uint256 index, uint256 kind) internal pure returns (bool, bytes memory leaf) {
        leaf = at(self, index);
        return (leaf.length != 0 && uint8(leaf[0]) == kind, leaf);
    }

    function put(Leaves memory self, uint256 index, bytes memory leaf) internal pure {
        self.leaves[_slot(self, index)] = leaf;
    }

    function clear(Leaves memory self, uint256 index) internal pure {
        self.leaves[_slot(self, index)] = "";
    }

    /// @notice Writes a leaf to the first unused index, and returns that index.
    function append(Leaves memory self, bytes memory leaf) internal pure returns (uint256 index) {
        index = self.next++;
        put(self, index, leaf);
    }

    function hasRoom(Leaves memory self, uint256 leaves) internal pure returns (bool) {
        return self.next + leaves <= CAPACITY;
    }

    /// @notice Returns the value of a field. There is no bounds check, so the leaf must be long enough to contain the
    /// field.
    function get(bytes memory leaf, uint256 field) internal pure returns (uint256) {
        return _get(leaf, field >> SIZE_BITS, field & SIZE_MASK);
    }

    /// @notice Writes a field of a leaf in place. The value must fit in the field, because higher bits are discarded.
    /// Reverts with `LeafTooShort` if the field extends beyond the leaf.
    function set(bytes memory leaf, uint256 field, uint256 value) internal pure {
        _set(leaf, field >> SIZE_BITS, field & SIZE_MASK, value);
    }

    /// @notice Adds `amount` to a 128-bit field in place. The sum cannot overflow, because the total amount of each
    /// asset on layer 2 is below 2^128.
    function add(bytes memory leaf, uint256 field, uint256 amount) internal pure {
        set(leaf, field, uint128(get(leaf, field) + amount));
    }

    /// @notice Returns the number of session key slots in an account leaf. Key slots are numbered from 1.
    function slots(bytes memory leaf) internal pure returns (uint256) {
        return (leaf.length - ACCOUNT_BYTES) / KEY_BYTES;
    }

    /// @notice Converts a `KEY` field constant, which refers to slot 1, into the same field of `slot`.
    function ofKey(uint256 slot, uint256 field) internal pure returns (uint256) {
        return field + ((KEY_BYTES * (slot - 1)) << SIZE_BITS);
    }

    /// @notice Converts a `SEAT` field constant, which refers to seat 0, into the same field of the seat `player`.
    function ofSeat(uint256 player, uint256 field) internal pure returns (uint256) {
        return field + ((SEAT_BYTES * player) << SIZE_BITS);
    }

    /// @notice Returns the index of the balance leaf from which a player's wager was paid, or 0 if the seat is empty.
    function seat(bytes memory session, uint256 player) internal pure returns (uint256) {
        return get(session, ofSeat(player, SEAT_BALANCE));
    }

    /// @notice Returns a session's game state, or the game setup while the session is still waiting for players.
    function stateOf(bytes memory session) internal pure returns (bytes memory state) {
        uint256 offset = _afterSeats(session);
        return slice(session, offset + 2, _get(session, offset, 2));
    }

    /// @notice Returns the owner addresses of the players invited to a waiting session, packed as 20 bytes each. The
    /// result is empty if anyone can join.
    function guestsOf(bytes memory session) internal pure returns (bytes memory) {
        uint256 offset = _afterState(session);
        return slice(session, offset + 1, _get(session, offset, 1));
    }

    /// @notice Returns the IDs of the items that the players of a waiting session bring to the game, as one 32-byte
    /// word per seated player (0 for no item). The result is empty if the session does not allow items.
    function itemsOf(bytes memory session) internal pure returns (bytes memory) {
        uint256 offset = _afterState(session);
        offset += 1 + _get(session, offset, 1);
        return slice(session, offset, session.length - offset);
    }

    /// @notice Returns a copy of `size` bytes of `data`, starting at `offset`. There is no bounds check, so `data` must
    /// be long enough.
    function slice(bytes memory data, uint256 offset, uint256 size) internal pure returns (bytes memory part) {
        part = new bytes(size);
        assembly ("memory-safe") {
            mcopy(add(part, 32), add(add(data, 32), offset), size)
        }
    }

    /// @notice Returns a copy of a session leaf with a new game state, and without its lists of invited players and
    /// items.
    function withState(bytes memory session, bytes memory state) internal pure returns (bytes memory) {
        return abi.encodePacked(slice(session, 0, _afterSeats(session)), uint16(state.length), state, uint8(0));
    }

    function account(address owner) internal pure returns (bytes memory) {
        return abi.encodePacked(uint8(ACCOUNT), owner, uint64(0));
    }

    function balance(uint256 holder, uint256 asset, uint256 amount) internal pure returns (bytes memory) {
        return abi.encodePacked(uint8(BALANCE), uint32(holder), uint32(asset), uint128(amount));
    }

    /// @param kind `ITEM` or `ALLOWANCE`.
    function item(uint256 kind, uint256 holder, uint256 id, uint256 amount) internal pure returns (bytes memory) {
        return abi.encodePacked(uint8(kind), uint32(holder), id, uint64(amount));
    }

    function _afterSeats(bytes memory session) private pure returns (uint256) {
        return SEATS_OFFSET + SEAT_BYTES * get(session, PLAYERS);
    }

    function _afterState(bytes memory session) private pure returns (uint256 offset) {
        offset = _afterSeats(session);
        offset += 2 + _get(session, offset, 2);
    }

    function _slot(Leaves memory self, uint256 index) private pure returns (uint256) {
        uint256[] memory indices = self.indices;
        uint256 low = 0;
        uint256 high = indices.length;
        while (low < high) {
            uint256 middle = (low + high) >> 1;
            uint256 found = indices[middle];
            if (found == index) return middle;
            if (found < index) low = middle + 1;
            else high = middle;
        }
        revert LeafMissing(index);
    }

    function _get(bytes memory leaf, uint256 offset, uint256 size) private pure returns (uint256 value) {
        assembly ("memory-safe") {
            value := shr(sub(256, mul(8, size)), mload(add(add(leaf, 32), offset)))
        }
    }

    function _set(bytes memory leaf, uint256 offset, uint256 size, uint256 value) private pure {
        // No valid state has a leaf that is too short, but the root that an invalid batch claims can contain one.
        unchecked {
            if (leaf.length < offset + size) revert LeafTooShort(leaf.length, offset + size);
        }
        assembly ("memory-safe") {
            let word := add(add(leaf, 32), offset)
            let shift := sub(256, mul(8, size))
            let rest := shr(mul(8, size), not(0))
            // The 32-byte store can extend beyond the end of the leaf, so preserve all bytes after the field.
            mstore(word, or(and(mload(word), rest), shl(shift, value)))
        }
    }
}
