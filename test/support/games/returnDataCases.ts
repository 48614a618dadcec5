import { concat, dataLength, toBeHex, zeroPadBytes } from "ethers";

/** An answer of rules and its meaning, the same in Solidity and in TypeScript. */
export interface ReturnDataCase {
  readonly title: string;
  readonly returnData: string;
}

export interface StateCase extends ReturnDataCase {
  /** Decoded state; absent if the answer counts as a failure. */
  readonly state?: string;
}

export interface TurnCase extends ReturnDataCase {
  readonly player?: bigint;
}

export interface OutcomeCase extends ReturnDataCase {
  readonly players: number;
  readonly outcome?: { readonly over: boolean; readonly shareBps: readonly bigint[] };
}

export const word = (value: bigint | number): string => toBeHex(value, 32);
export const bytes = (length: number): string => `0x${"a7".repeat(length)}`;
const MAX_WORD = (1n << 256n) - 1n;

/** The exact ABI encoding of `bytes`. */
export function encodeState(
  state: string,
  offset: bigint | number = 32,
  length: bigint | number = dataLength(state),
): string {
  return concat([word(offset), word(length), zeroPadBytes(state, Math.ceil(dataLength(state) / 32) * 32)]);
}

export function encodeOutcome(over: bigint | number, shares: readonly (bigint | number)[]): string {
  return concat([word(over), word(64), word(shares.length), ...shares.map(word)]);
}

export const STATES: readonly StateCase[] = [
  ...[1, 31, 32, 33, 64, 1_023, 1_024].map((length) => ({
    title: `a ${length}-byte state`,
    returnData: encodeState(bytes(length)),
    state: bytes(length),
  })),
  {
    title: "a state with nonzero padding",
    returnData: concat([word(32), word(3), bytes(32)]),
    state: bytes(3),
  },
  { title: "an empty state", returnData: encodeState("0x") },
  { title: "an empty state followed by an extra word", returnData: concat([encodeState("0x"), word(0)]) },
  { title: "a state of 1,025 bytes", returnData: encodeState(bytes(1_025)) },
  { title: "a length field of 1,025 with only 1,024 bytes of data", returnData: encodeState(bytes(1_024), 32, 1_025) },
  { title: "an ABI offset of 0 instead of 32", returnData: encodeState(bytes(5), 0) },
  { title: "an ABI offset of 31 instead of 32", returnData: encodeState(bytes(5), 31) },
  { title: "an ABI offset of 33 instead of 32", returnData: encodeState(bytes(5), 33) },
  {
    title: "an ABI offset of 64, even though the state is at that offset",
    returnData: concat([word(64), word(0), word(1), bytes(32)]),
  },
  { title: "an ABI offset of 2^64 + 32", returnData: encodeState(bytes(5), 32n + (1n << 64n)) },
  { title: "a length field that exceeds the data", returnData: encodeState(bytes(32), 32, 33) },
  { title: "one more word than the length field requires", returnData: encodeState(bytes(33), 32, 32) },
  { title: "a length field of 2^256 - 1", returnData: encodeState(bytes(32), 32, MAX_WORD) },
  {
    title: "a length field that overflows when the padded size is computed",
    returnData: encodeState(bytes(32), 32, MAX_WORD - 31n),
  },
  { title: "a state that is not padded to 32 bytes", returnData: concat([word(32), word(5), bytes(5)]) },
  { title: "an extra byte after the padding", returnData: concat([encodeState(bytes(5)), "0x00"]) },
  { title: "an encoding without its last byte", returnData: encodeState(bytes(32)).slice(0, -2) },
  { title: "an offset and a length field without data", returnData: concat([word(32), word(5)]) },
  { title: "an offset without a length field", returnData: word(32) },
  { title: "zero bytes", returnData: "0x" },
  {
    title: "a state of the max size followed by an extra byte",
    returnData: concat([encodeState(bytes(1_024)), "0x00"]),
  },
];

export const TURNS: readonly TurnCase[] = [
  { title: "player 0", returnData: word(0), player: 0n },
  { title: "player 15", returnData: word(15), player: 15n },
  { title: "the max uint256, which means that any player may move", returnData: word(MAX_WORD), player: MAX_WORD },
  { title: "31 bytes", returnData: bytes(31) },
  { title: "33 bytes", returnData: bytes(33) },
  { title: "two 32-byte words", returnData: concat([word(0), word(0)]) },
  { title: "zero bytes", returnData: "0x" },
];

const even = (players: number): bigint[] =>
  Array.from({ length: players }, (_, i) => (i === 0 ? 10_000n - 600n * BigInt(players - 1) : 600n));

export const OUTCOMES: readonly OutcomeCase[] = [
  ...[1, 2, 16].map((players) => ({
    title: `valid shares for a ${players}-player game`,
    returnData: encodeOutcome(1, even(players)),
    players,
    outcome: { over: true, shareBps: even(players) },
  })),
  {
    title: "the whole pot for one player",
    returnData: encodeOutcome(1, [0, 10_000]),
    players: 2,
    outcome: { over: true, shareBps: [0n, 10_000n] },
  },
  {
    title: "an unfinished game with arbitrary shares",
    returnData: encodeOutcome(0, [MAX_WORD, 3n]),
    players: 2,
    outcome: { over: false, shareBps: [MAX_WORD, 3n] },
  },
  { title: "shares that add up to more than 100%", returnData: encodeOutcome(1, [5_000, 5_001]), players: 2 },
  { title: "shares that add up to less than 100%", returnData: encodeOutcome(1, [5_000, 4_999]), players: 2 },
  { title: "shares that are all 0", returnData: encodeOutcome(1, [0, 0]), players: 2 },
  {
    title: "shares whose sum overflows to exactly 100%",
    returnData: encodeOutcome(1, [MAX_WORD, 10_001n]),
    players: 2,
  },
  {
    title: "a first share above 100%, with a sum that overflows to exactly 100%",
    returnData: encodeOutcome(1, [10_001n, MAX_WORD]),
    players: 2,
  },
  { title: "a game-over flag of 2", returnData: encodeOutcome(2, [5_000, 5_000]), players: 2 },
  {
    title: "a game-over flag with only its highest bit set",
    returnData: encodeOutcome(1n << 255n, [5_000, 5_000]),
    players: 2,
  },
  { title: "one more share than there are players", returnData: encodeOutcome(1, [5_000, 5_000, 0]), players: 2 },
  { title: "one share fewer than there are players", returnData: encodeOutcome(1, [10_000]), players: 2 },
  {
    title: "a wrong array length in data of the correct size",
    returnData: concat([word(1), word(64), word(1), word(10_000), word(0)]),
    players: 2,
  },
  {
    title: "a wrong array offset in data of the correct size",
    returnData: concat([word(1), word(96), word(2), word(5_000), word(5_000)]),
    players: 2,
  },
  {
    title: "an extra byte after the shares",
    returnData: concat([encodeOutcome(1, [5_000, 5_000]), "0x00"]),
    players: 2,
  },
  { title: "an encoding without its last byte", returnData: encodeOutcome(1, [5_000, 5_000]).slice(0, -2), players: 2 },
  { title: "zero bytes", returnData: "0x", players: 2 },
  { title: "shares for 17 players, one more than the max", returnData: encodeOutcome(1, even(17)), players: 17 },
  { title: "an outcome for zero players", returnData: encodeOutcome(0, []), players: 0 },
];
