import type { Equivalent } from "./target";

/** Equivalent mutants of the sample games Heist and Liar's dice, by source. */
export const EQUIVALENT_IN_HIDDEN_MOVE_GAMES: Readonly<Record<string, readonly Equivalent[]>> = {
  "game/samples/Heist.sol": [
    [
      "} else if (player >= PLAYERS || waiting & (1 << player) == 0) {",
      "} else if (player > PLAYERS || waiting & (1 << player) == 0) {",
      "`_waiting` sets only bits 0 and 1, so the second condition rejects player 2 with the same error",
    ],
    [
      "else shareBps[first > second ? 0 : 1] = 10_000;",
      "else shareBps[first >= second ? 0 : 1] = 10_000;",
      "equal values take the other branch",
    ],
    [
      "(first.last > second.last ? first : second).score += table.loot;",
      "(first.last >= second.last ? first : second).score += table.loot;",
      "the line runs only if the strengths differ",
    ],
    [
      "if (table.late != 0 || table.players[0].thieves == 0) return true;",
      "if (table.late != 0 || table.players[1].thieves == 0) return true;",
      "every caller passes an unchanged result of `_read`, which requires both players to have equally many thieves",
    ],
    [
      "for (uint256 safe = 0; safe < THIEVES; ++safe) {",
      "for (uint256 safe = 0; safe <= THIEVES; ++safe) {",
      "an earlier check rejects a state with bit 7 of `safes` set, so the extra iteration adds 0",
    ],
  ],
  "game/samples/LiarsDice.sol": [
    [
      "if (player >= table.dice.length || waiting & (1 << player) == 0) {",
      "if (player > table.dice.length || waiting & (1 << player) == 0) {",
      "`waiting` has bits only for players with dice, so the second condition reverts with the same error",
    ],
    [
      "for (uint256 i = 0; i < table.dice.length; ++i) {",
      "for (uint256 i = 0; i <= table.dice.length; ++i) {",
      "in `expire` and `_isBidSound`, the extra iteration does nothing, because `late` and `done` have bits only for " +
        "players with dice",
    ],
    [
      "bool higher = quantity == table.quantity ? face > table.face : quantity > table.quantity;",
      "bool higher = quantity == table.quantity ? face > table.face : quantity >= table.quantity;",
      "equal quantities take the other branch",
    ],
    [
      "if (state.length < HEAD_BYTES) revert GameErrors.IllegalState(state);",
      "if (state.length <= HEAD_BYTES) revert GameErrors.IllegalState(state);",
      "a state has at least 83 bytes, so one of the next two checks rejects 9 bytes with the same error",
    ],
    [
      "if (table.turn >= players || living & (1 << table.turn) == 0) return false;",
      "if (table.turn > players || living & (1 << table.turn) == 0) return false;",
      "`living` has no bit beyond the last player, so the second condition holds",
    ],
    [
      "if (table.bidder >= table.dice.length || living & (1 << table.bidder) == 0) return false;",
      "if (table.bidder > table.dice.length || living & (1 << table.bidder) == 0) return false;",
      "`living` has no bit beyond the last player, so the second condition holds",
    ],
  ],
};
