// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

import {IGame} from "../IGame.sol";
import {IGameItems} from "../IGameItems.sol";
import {GameErrors} from "../libraries/GameErrors.sol";
import {OwnItems} from "../libraries/OwnItems.sol";

/// @title Heist
/// @notice Seven safes are worth 1 to 7; the first is 4. For each, both players send one of their seven thieves in
/// secret. The stronger one takes the loot, and a tie adds it to the next safe, which both salts choose. More than 14,
/// or the higher score after the last safe, wins. A late player loses; if both are late, they split the pot. An empty
/// move resigns, also out of turn.
///
/// A crew has the strengths 1234567. The game's item 1, the Giant, replaces it by 1234558, and item 2, the Twins, by
/// 1134667: all have the same sum.
///
/// A move is either a commitment, 32 bytes, not 0: `keccak256(abi.encodePacked(player, safes, thief, salt))` with a byte
/// each for the player, the state's closed safes and the thief's place from 0 to 6, and 32 secret random bytes; or, once
/// both have committed, its opening, 33 bytes: thief and salt. A game has at most 28 moves.
///
/// A state is 77 bytes: for each player a byte of crew, thieves left (one bit each), score, opened thief (its place
/// plus 1, or 0) and last thief's strength; closed safes (bit 0 is worth 1), loot, late players (one bit each); each
/// player's commitment, replaced by the hash of its opening.
contract Heist is IGame, IGameItems {
    uint256 private constant PLAYERS = 2;
    uint256 private constant STATE_BYTES = 77;
    uint256 private constant THIEVES = 7;
    uint256 private constant ALL = (1 << THIEVES) - 1;
    uint256 private constant FIRST_SAFE = 4;
    uint256 private constant WHOLE_LOOT = 28;
    uint256 private constant ITEMS = 2;
    /// @dev One hex digit for each thief, from the right: the usual crew, the Giant's, the Twins'.
    uint256 private constant CREWS = 0x7664311_8554321_7654321;
    uint256 private constant BOTH = 3;

    struct Player {
        uint8 crew;
        uint8 thieves;
        uint8 score;
        uint8 opened;
        uint8 last;
        bytes32 seal;
    }

    struct Table {
        Player[PLAYERS] players;
        uint8 safes;
        uint8 loot;
        uint8 late;
    }

    /// @inheritdoc IGame
    function start(bytes calldata setup, uint256 players) external pure returns (bytes memory state) {
        return _write(_start(setup, players));
    }

    /// @inheritdoc IGameItems
    function startWithItems(bytes calldata setup, uint256[] calldata items) external pure returns (bytes memory state) {
        Table memory table = _start(setup, items.length);
        for (uint256 i = 0; i < PLAYERS; ++i) {
            uint256 number = OwnItems.numberOf(items[i]);
            if (number <= ITEMS) table.players[i].crew = uint8(number);
        }
        return _write(table);
    }

    /// @inheritdoc IGame
    function play(bytes calldata state, uint256 player, bytes calldata move) external pure returns (bytes memory next) {
        Table memory table = _read(state);
        if (_isOver(table)) revert GameErrors.GameIsOver();
        uint256 waiting = _waiting(table);
        if (move.length == 0 && player < PLAYERS) {
            table.late = uint8(1 << player);
        } else if (player >= PLAYERS || waiting & (1 << player) == 0) {
            revert GameErrors.NotYourTurn(player, _turn(waiting));
        } else if (table.players[player].seal == 0) {
            if (move.length != 32 || bytes32(move) == 0) revert GameErrors.IllegalMove(move);
            table.players[player].seal = bytes32(move);
        } else {
            _open(table, player, move);
        }
        return _write(table);
    }

    /// @inheritdoc IGame
    function turn(bytes calldata state) external pure returns (uint256 player) {
        return _turn(_waiting(_read(state)));
    }

    /// @inheritdoc IGame
    function expire(bytes calldata state) external pure returns (bytes memory next) {
        Table memory table = _read(state);
        if (_isOver(table)) revert GameErrors.GameIsOver();
        table.late = uint8(_waiting(table));
        return _write(table);
    }

    /// @inheritdoc IGame
    function outcome(bytes calldata state) external pure returns (bool over, uint256[] memory shareBps) {
        Table memory table = _read(state);
        (uint256 first, uint256 second) = (table.players[0].score, table.players[1].score);
        if (table.late != 0) (first, second) = (table.late >> 1, table.late & 1);
        shareBps = new uint256[](PLAYERS);
        if (first == second) (shareBps[0], shareBps[1]) = (5_000, 5_000);
        else shareBps[first > second ? 0 : 1] = 10_000;
        over = _isOver(table);
    }

    function _start(bytes calldata setup, uint256 players) private pure returns (Table memory table) {
        if (setup.length != 0) revert GameErrors.IllegalSetup(setup);
        if (players != PLAYERS) revert GameErrors.PlayersOutOfRange(players, PLAYERS, PLAYERS);
        table.players[0].thieves = table.players[1].thieves = uint8(ALL);
        (table.safes, table.loot) = (uint8(ALL ^ (1 << (FIRST_SAFE - 1))), uint8(FIRST_SAFE));
    }

    function _open(Table memory table, uint256 player, bytes calldata move) private pure {
        Player memory own = table.players[player];
        bool fits = move.length == 33 && keccak256(abi.encodePacked(uint8(player), table.safes, move)) == own.seal;
        if (!fits || (own.thieves >> uint8(move[0])) & 1 == 0) revert GameErrors.IllegalMove(move);
        (own.opened, own.seal) = (uint8(move[0]) + 1, keccak256(move));
        if (table.players[1 - player].opened != 0) _crack(table);
    }

    /// @dev Gives the loot to the stronger thief, and opens the next safe.
    function _crack(Table memory table) private pure {
        (Player memory first, Player memory second) = (table.players[0], table.players[1]);
        uint256 random = uint256(keccak256(abi.encodePacked(first.seal, second.seal)));
        _send(first);
        _send(second);
        if (first.last != second.last) {
            (first.last > second.last ? first : second).score += table.loot;
            table.loot = 0;
        }
        if (table.safes == 0) return;
        uint256 rest = table.safes;
        for (uint256 skipped = random % _count(rest); skipped != 0; --skipped) rest &= rest - 1;
        uint8 safe = 0;
        while ((rest >> safe) & 1 == 0) ++safe;
        table.safes ^= uint8(1 << safe);
        table.loot += safe + 1;
    }

    function _send(Player memory player) private pure {
        uint256 place = player.opened - 1;
        player.last = uint8((CREWS >> (4 * (THIEVES * player.crew + place))) & 15);
        player.thieves ^= uint8(1 << place);
        (player.opened, player.seal) = (0, 0);
    }

    /// @dev Players who must move, one bit each.
    function _waiting(Table memory table) private pure returns (uint256 players) {
        bool committed = table.players[0].seal != 0 && table.players[1].seal != 0;
        for (uint256 i = 0; i < PLAYERS; ++i) {
            if (committed ? table.players[i].opened == 0 : table.players[i].seal == 0) players |= 1 << i;
        }
    }

    function _turn(uint256 waiting) private pure returns (uint256) {
        return waiting == BOTH ? type(uint256).max : waiting - 1;
    }

    function _isOver(Table memory table) private pure returns (bool) {
        if (table.late != 0 || table.players[0].thieves == 0) return true;
        return table.players[0].score > WHOLE_LOOT / 2 || table.players[1].score > WHOLE_LOOT / 2;
    }

    function _count(uint256 bits) private pure returns (uint256 count) {
        for (; bits != 0; bits &= bits - 1) ++count;
    }

    function _read(bytes calldata state) private pure returns (Table memory table) {
        if (state.length != STATE_BYTES) revert GameErrors.IllegalState(state);
        for (uint256 i = 0; i < PLAYERS; ++i) {
            bytes5 own = bytes5(state[5 * i:]);
            bytes32 seal = bytes32(state[13 + 32 * i:]);
            table.players[i] = Player(uint8(own[0]), uint8(own[1]), uint8(own[2]), uint8(own[3]), uint8(own[4]), seal);
        }
        (table.safes, table.loot, table.late) = (uint8(state[10]), uint8(state[11]), uint8(state[12]));
        if (!_isSound(table)) revert GameErrors.IllegalState(state);
    }

    /// @dev True if every number is within its range, and thieves, safes and loot add up, so that no later step can fail.
    function _isSound(Table memory table) private pure returns (bool) {
        (Player memory first, Player memory second) = (table.players[0], table.players[1]);
        if (table.late > BOTH || first.crew > ITEMS || second.crew > ITEMS) return false;
        if (table.safes | first.thieves | second.thieves > ALL) return false;
        uint256 left = _count(first.thieves);
        if (left != _count(second.thieves) || _count(table.safes) != (left == 0 ? 0 : left - 1)) return false;
        uint256 loot = uint256(table.loot) + first.score + second.score;
        for (uint256 safe = 0; safe < THIEVES; ++safe) {
            loot += ((table.safes >> safe) & 1) * (safe + 1);
        }
        if (loot != WHOLE_LOOT) return false;
        if (first.opened | second.opened == 0) return true;
        // One thief is open at a time, after both have committed, and it is one that is left.
        Player memory opener = first.opened == 0 ? second : first;
        if ((first.opened != 0 && second.opened != 0) || first.seal == 0 || second.seal == 0) return false;
        return (opener.thieves >> (opener.opened - 1)) & 1 != 0;
    }

    function _write(Table memory table) private pure returns (bytes memory state) {
        for (uint256 i = 0; i < PLAYERS; ++i) {
            Player memory own = table.players[i];
            state = abi.encodePacked(state, own.crew, own.thieves, own.score, own.opened, own.last);
        }
        return
            abi.encodePacked(state, table.safes, table.loot, table.late, table.players[0].seal, table.players[1].seal);
    }
}
