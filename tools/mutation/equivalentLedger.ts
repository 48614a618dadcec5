import type { Equivalent } from "./target";

/** Equivalent mutants of the rollup's state transition, by source. */
export const EQUIVALENT_IN_LEDGER: Readonly<Record<string, readonly Equivalent[]>> = {
  "layer2/libraries/LedgerTransfers.sol": [
    [
      "result = step.spend(from, amount, LedgerAuthority.TRANSFERS, 0);",
      "result = step.spend(from, amount, LedgerAuthority.TRANSFERS, 1);",
      "only a key without this scope can be limited to one game",
    ],
    [
      "result = step.spend(from, amount, LedgerAuthority.OWNER_ONLY, 0);",
      "result = step.spend(from, amount, LedgerAuthority.OWNER_ONLY, 1);",
      "no key has this scope, whatever its game is",
    ],
    [
      "uint256 kind = leaf.length == 0 ? 0 : leaf.get(LedgerLeaves.KIND);",
      "uint256 kind = leaf.length == 1 ? 0 : leaf.get(LedgerLeaves.KIND);",
      "the byte after an empty leaf begins a length or a pointer, so it is 0 too",
    ],
    [
      "uint256 kind = leaf.length == 0 ? 0 : leaf.get(LedgerLeaves.KIND);",
      "uint256 kind = leaf.length == 0 && false ? 0 : leaf.get(LedgerLeaves.KIND);",
      "the byte after an empty leaf begins a length or a pointer, so it is 0 too",
    ],
    [
      "uint256 kind = leaf.length == 0 ? 0 : leaf.get(LedgerLeaves.KIND);",
      "uint256 kind = leaf.length == 0 ? 1 : leaf.get(LedgerLeaves.KIND);",
      "an account has no fees either",
    ],
  ],
  "layer2/libraries/BlobElements.sol": [
    [
      "ok := staticcall(gas(), precompile, input, 192, 0, 0)",
      "ok := staticcall(gas(), precompile, input, 192, 1, 0)",
      "no return data is copied, so its position does not matter",
    ],
    [
      "ok := staticcall(gas(), precompile, input, 192, 0, 0)",
      "ok := staticcall(gas(), precompile, input, 192, 0, 1)",
      "copies one byte into scratch space, which nothing reads before writing it",
    ],
  ],
  "layer2/libraries/LedgerWork.sol": [
    ["uint256 previous = 0;", "uint256 previous = 1;", "the lowest bit adds no level"],
  ],
  "layer2/libraries/MovesHalts.sol": [
    [
      "if (earliest > min) min = earliest;",
      "if (earliest >= min) min = earliest;",
      "assigns the value that it already has",
    ],
    [
      "if (time > halt.from) halted += (time < halt.to ? time : halt.to) - halt.from;",
      "if (time >= halt.from) halted += (time < halt.to ? time : halt.to) - halt.from;",
      "adds 0",
    ],
    [
      "if (time > halt.from) halted += (time < halt.to ? time : halt.to) - halt.from;",
      "if (time > halt.from) halted += (time <= halt.to ? time : halt.to) - halt.from;",
      "chooses between equal values",
    ],
  ],
  "layer2/libraries/LedgerQueue.sol": [
    [
      "uint256 private constant QUEUED_AT = (0 << 8) | 8;",
      "uint256 private constant QUEUED_AT = (0 << 1) | 8;",
      "shifts 0",
    ],
  ],
  "layer2/libraries/LedgerItems.sol": [
    [
      "if (item.length == LedgerLeaves.ITEM_BYTES) return LedgerResult.WRONG_TERMS;",
      "if (false) return LedgerResult.WRONG_TERMS;",
      "the bytes after such a leaf are 0, so the next check finds no quantity on offer",
    ],
    [
      "result = step.spend(pay, total, LedgerAuthority.TRANSFERS, 0);",
      "result = step.spend(pay, total, LedgerAuthority.TRANSFERS, 1);",
      "only a key without this scope can be limited to one game",
    ],
    [
      "KeyRight memory right = KeyRight(LedgerAuthority.ITEMS, 0, 0, 0);",
      "KeyRight memory right = KeyRight(LedgerAuthority.ITEMS, 1, 0, 0);",
      "only a key without this scope can be limited to one game",
    ],
    [
      "KeyRight memory right = KeyRight(LedgerAuthority.ITEMS, 0, 0, 0);",
      "KeyRight memory right = KeyRight(LedgerAuthority.ITEMS, 0, 1, 0);",
      "the asset does not matter if nothing is spent",
    ],
  ],
  "layer2/libraries/LedgerSeats.sol": [
    [
      "if (slot > account.slots()) return LedgerResult.NOT_AUTHORIZED;",
      "if (false) return LedgerResult.NOT_AUTHORIZED;",
      "`spend` rejects that slot with the same result",
    ],
    [
      "if (game.get(LedgerLeaves.GAME_ASSET) != balance.get(LedgerLeaves.ASSET)) return (LedgerResult.WRONG_LEAF, 0);",
      "if (game.get(LedgerLeaves.GAME_ASSET) != balance.get(LedgerLeaves.ASSET)) return (LedgerResult.WRONG_LEAF, 1);",
      "the guest of a rejected join is not used",
    ],
    [
      "if (session.get(LedgerLeaves.PHASE) != LedgerLeaves.WAITING) return (LedgerResult.WRONG_PHASE, 0);",
      "if (session.get(LedgerLeaves.PHASE) != LedgerLeaves.WAITING) return (LedgerResult.WRONG_PHASE, 1);",
      "the guest of a rejected join is not used",
    ],
    [
      "if (!_mayShow(step, v[2], balance)) return (LedgerResult.WRONG_LEAF, 0);",
      "if (!_mayShow(step, v[2], balance)) return (LedgerResult.WRONG_LEAF, 1);",
      "the guest of a rejected join is not used",
    ],
    [
      "if (game.get(LedgerLeaves.RETIRED) != 0) return (LedgerResult.GAME_RETIRED, 0);",
      "if (game.get(LedgerLeaves.RETIRED) != 0) return (LedgerResult.GAME_RETIRED, 1);",
      "the guest of a rejected join is not used",
    ],
    [
      "if (guest == 0) return (LedgerResult.WRONG_TERMS, 0);",
      "if (guest == 0) return (LedgerResult.WRONG_TERMS, 1);",
      "the guest of a rejected join is not used",
    ],
    [
      "if (v[2] != 0 && session.itemsOf().length == 0) return (LedgerResult.WRONG_TERMS, 0);",
      "if (v[2] != 0 && session.itemsOf().length == 0) return (LedgerResult.WRONG_TERMS, 1);",
      "the guest of a rejected join is not used",
    ],
    [
      "if (time > session.get(LedgerLeaves.START_BY) || time > v[3]) return (LedgerResult.WRONG_TIME, 0);",
      "if (time > session.get(LedgerLeaves.START_BY) || time > v[3]) return (LedgerResult.WRONG_TIME, 1);",
      "the guest of a rejected join is not used",
    ],
    [
      "if (isLast && !_mayStart(step)) return (LedgerResult.WRONG_TIME, 0);",
      "if (isLast && !_mayStart(step)) return (LedgerResult.WRONG_TIME, 1);",
      "the guest of a rejected join is not used",
    ],
    [
      "if (session.get(LedgerLeaves.STAKE) > balance.get(LedgerLeaves.AMOUNT)) return (LedgerResult.WRONG_AMOUNT, 0);",
      "if (session.get(LedgerLeaves.STAKE) > balance.get(LedgerLeaves.AMOUNT)) return (LedgerResult.WRONG_AMOUNT, 1);",
      "the guest of a rejected join is not used",
    ],
    ["uint256 seated = 0;", "uint256 seated = 1;", "bit 0 stands for no guest, and is not tested"],
  ],
  "layer2/libraries/LedgerAuthority.sol": [
    [
      "return _authorize(step, holder, KeyRight(scope, 0, 0, 0));",
      "return _authorize(step, holder, KeyRight(scope, 1, 0, 0));",
      "only a key without this scope can be limited to one game",
    ],
    [
      "return _authorize(step, holder, KeyRight(scope, 0, 0, 0));",
      "return _authorize(step, holder, KeyRight(scope, 0, 1, 0));",
      "the asset does not matter if nothing is spent",
    ],
    [
      "if (slot > account.slots()) return 0;",
      "if (slot > account.slots()) return 1;",
      "nobody can sign or send as the address 1",
    ],
    [
      "uint256 nonce = slot > account.slots() ? 0 : nonceAfter(step, holder, account.get(nonceField(slot)));",
      "uint256 nonce = slot > account.slots() && false ? 0 : nonceAfter(step, holder, account.get(nonceField(slot)));",
      "`nonceAfter` finds no signer in that slot, and returns 0 too",
    ],
  ],
  "layer2/libraries/LedgerTransaction.sol": [
    [
      "if (offset + LIMIT_BYTES < data.length && _integer(data, offset, 1) == LIMIT) {",
      "if (offset + LIMIT_BYTES <= data.length && _integer(data, offset, 1) == LIMIT) {",
      "no transaction follows a prefix at the end of the data",
    ],
    [
      "bool isPlaced = offset + AT_BYTES < data.length && _integer(data, offset, 1) == AT;",
      "bool isPlaced = offset + AT_BYTES <= data.length && _integer(data, offset, 1) == AT;",
      "no transaction follows a prefix at the end of the data",
    ],
    [
      "if (offset >= data.length) return (false, transaction, offset);",
      "if (false) return (false, transaction, offset);",
      "the first field does not fit either",
    ],
    [
      "if (offset >= data.length) return (false, transaction, offset);",
      "if (offset > data.length) return (false, transaction, offset);",
      "the first field does not fit either",
    ],
    [
      "if (end > data.length) return (false, 0, offset);",
      "if (end > data.length) return (false, 1, offset);",
      "the value of an unreadable field is not used",
    ],
    [
      "if (value & 31 != 0 && (value >> 5) * 10 < 1 << 35) return (false, 0, offset);",
      "if (value & 31 != 0 && (value >> 5) * 10 <= 1 << 35) return (false, 0, offset);",
      "2^35 is not a multiple of 10",
    ],
    [
      "if (value & 31 != 0 && (value >> 5) * 10 < 1 << 35) return (false, 0, offset);",
      "if (value & 31 != 0 && (value >> 5) * 10 < 1 << 35) return (false, 1, offset);",
      "the value of an unreadable field is not used",
    ],
    [
      "if (value > type(uint128).max) return (false, 0, offset);",
      "if (value >= type(uint128).max) return (false, 0, offset);",
      "2^128 - 1 cannot be encoded in 40 bits",
    ],
    [
      "if (value > type(uint128).max) return (false, 0, offset);",
      "if (value > type(uint128).max) return (false, 1, offset);",
      "the value of an unreadable field is not used",
    ],
    [
      "if (end + value > data.length) return (false, 0, offset);",
      "if (false) return (false, 0, offset);",
      "both callers check that the transaction ends within the data",
    ],
    [
      "if (end + value > data.length) return (false, 0, offset);",
      "if (end + value > data.length) return (false, 1, offset);",
      "the value of an unreadable field is not used",
    ],
    [
      "if (kind == SESSION_MOVE) return U32 | (U8 << 4) | (BYTES8 << 8);",
      "if (kind == SESSION_MOVE) return U32 | (U8 >> 4) | (BYTES8 << 8);",
      "leaves the field type 0, which is read as one byte too",
    ],
    [
      "if (kind == SESSION_MOVE) return U32 | (U8 << 4) | (BYTES8 << 8);",
      "if (kind == SESSION_MOVE) return U32 | (U8 << 1) | (BYTES8 << 8);",
      "leaves the field type 0, which is read as one byte too",
    ],
    [
      "U32 | (U8 << 4) | (ADDRESS << 8) | (U64 << 12) | (U8 << 16) | (U64 << 20) | (U32 << 24) | (U128 << 28);",
      "U32 | (U8 >> 4) | (ADDRESS << 8) | (U64 << 12) | (U8 << 16) | (U64 << 20) | (U32 << 24) | (U128 << 28);",
      "leaves the field type 0, which is read as one byte too",
    ],
    [
      "U32 | (U8 << 4) | (ADDRESS << 8) | (U64 << 12) | (U8 << 16) | (U64 << 20) | (U32 << 24) | (U128 << 28);",
      "U32 | (U8 << 1) | (ADDRESS << 8) | (U64 << 12) | (U8 << 16) | (U64 << 20) | (U32 << 24) | (U128 << 28);",
      "leaves the field type 0, which is read as one byte too",
    ],
    [
      "U32 | (U8 << 4) | (ADDRESS << 8) | (U64 << 12) | (U8 << 16) | (U64 << 20) | (U32 << 24) | (U128 << 28);",
      "U32 | (U8 << 4) | (ADDRESS << 8) | (U64 << 12) | (U8 >> 16) | (U64 << 20) | (U32 << 24) | (U128 << 28);",
      "leaves the field type 0, which is read as one byte too",
    ],
    [
      "U32 | (U8 << 4) | (ADDRESS << 8) | (U64 << 12) | (U8 << 16) | (U64 << 20) | (U32 << 24) | (U128 << 28);",
      "U32 | (U8 << 4) | (ADDRESS << 8) | (U64 << 12) | (U8 << 1) | (U64 << 20) | (U32 << 24) | (U128 << 28);",
      "leaves the field type 0, which is read as one byte too",
    ],
    ["(U8 << 12) |", "(U8 >> 12) |", "leaves the field type 0, which is read as one byte too"],
    ["(U8 << 12) |", "(U8 << 1) |", "leaves the field type 0, which is read as one byte too"],
    ["(U8 << 32) |", "(U8 >> 32) |", "leaves the field type 0, which is read as one byte too"],
    ["(U8 << 32) |", "(U8 << 1) |", "leaves the field type 0, which is read as one byte too"],
    [
      "if (kind == GIVE_SEAT) return U32 | (U8 << 4) | (U8 << 8);",
      "if (kind == GIVE_SEAT) return U32 | (U8 >> 4) | (U8 << 8);",
      "leaves the field type 0, which is read as one byte too",
    ],
    [
      "if (kind == GIVE_SEAT) return U32 | (U8 << 4) | (U8 << 8);",
      "if (kind == GIVE_SEAT) return U32 | (U8 << 1) | (U8 << 8);",
      "leaves the field type 0, which is read as one byte too",
    ],
  ],
  "layer2/libraries/LedgerLeaves.sol": [
    ["uint256 internal constant KIND = (0 << 8) | 1;", "uint256 internal constant KIND = (0 << 1) | 1;", "shifts 0"],
    [
      "uint256 private constant ACCOUNT_BYTES = 29;",
      "uint256 private constant ACCOUNT_BYTES = 1;",
      "the division rounds the difference away",
    ],
    [
      "return (leaf.length - ACCOUNT_BYTES) / KEY_BYTES;",
      "return (leaf.length + ACCOUNT_BYTES) / KEY_BYTES;",
      "the division rounds the difference away",
    ],
    [
      "if (found < index) low = middle + 1;",
      "if (found <= index) low = middle + 1;",
      "equal indices have already returned",
    ],
    [
      "let rest := shr(mul(8, size), not(0))",
      "let rest := shr(mul(8, size), not(1))",
      "the shift drops the lowest bit",
    ],
  ],
};
