import { concat, dataSlice, getBytes, keccak256, toBeHex, zeroPadBytes } from "ethers";

const byte = (value: number | bigint): string => toBeHex(value, 1);
const SECRET = keccak256("0x5ec7");

/** Returns the next pseudo-random integer below `bound`. */
export type Dice = (bound: number) => number;

export function dice(seed: number): Dice {
  let state = seed;
  return (bound) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * bound);
  };
}

function pick<T>(roll: Dice, from: readonly T[]): T {
  return from[roll(from.length)] as T;
}

/** A sample game with random moves, many of which are legal in some state. */
export interface SampleGame {
  readonly name: string;
  readonly players: number;
  readonly setups: readonly string[];
  move(roll: Dice, player: number, state: string): string;
}

const GARBAGE = [
  "0x",
  "0x00",
  "0xff",
  "0x0001",
  `0x${"00".repeat(32)}`,
  `0x${"a7".repeat(256)}`,
  `0x${"a7".repeat(257)}`,
];

export const SAMPLES: readonly SampleGame[] = [
  {
    name: "TicTacToe",
    players: 2,
    setups: ["0x", "0x00"],
    move: (roll) => (roll(12) === 0 ? pick(roll, GARBAGE) : byte(roll(10))),
  },
  {
    name: "RockPaperScissors",
    players: 2,
    setups: ["0x", "0x01", "0x02", "0x03", "0xff", "0x0001"],
    move(roll, player) {
      if (roll(16) === 0) return pick(roll, GARBAGE);
      // Made for the first round: new games begin often enough.
      const opening = concat([byte(1 + player), SECRET]);
      return roll(2) === 0 ? opening : keccak256(concat([byte(roll(8) === 0 ? 1 : 0), byte(player), opening]));
    },
  },
  {
    name: "LiarsDice",
    players: 3,
    setups: ["0x", "0x01", "0x02", "0x06"],
    move(roll, player, state) {
      if (roll(16) === 0) return pick(roll, GARBAGE);
      const bytes = getBytes(state);
      const phase = bytes[1] ?? 0;
      const round = bytes[2] ?? 0;
      const image = keccak256(concat([SECRET, byte(round), byte(player)]));
      if (phase === 0) return keccak256(concat([image, byte(round), byte(player)]));
      if (phase === 1) return image;
      if (phase === 2) return roll(4) === 0 ? "0x00" : concat([byte(1 + roll(3)), byte(1 + roll(6))]);
      return SECRET;
    },
  },
];

/** Returns pure code that answers every call with these bytes. */
export function codeReturning(returnData: string): string {
  const length = getBytes(returnData).length;
  const stores = Array.from({ length: Math.ceil(length / 32) }, (_, index) => {
    const word = zeroPadBytes(dataSlice(returnData, 32 * index, Math.min(length, 32 * index + 32)), 32);
    // PUSH32 word, PUSH2 offset, MSTORE.
    return concat(["0x7f", word, "0x61", toBeHex(32 * index, 2), "0x52"]);
  });
  // PUSH2 length, PUSH0, RETURN.
  return concat([...stores, "0x61", toBeHex(length, 2), "0x5ff3"]);
}

/** Admitted code that behaves badly. */
export const HOSTILE_CODES: readonly { readonly title: string; readonly code: string }[] = [
  { title: "loops forever", code: "0x5b5f56" },
  { title: "executes STOP", code: "0x00" },
  { title: "executes the INVALID opcode", code: "0xfe" },
  { title: "reverts without data", code: "0x5f5ffd" },
  { title: "reverts with 32 bytes of data", code: "0x60205ffd" },
  { title: "reverts with a megabyte of data", code: "0x620fffff5ffd" },
  { title: "returns a megabyte of data", code: "0x620fffff5ff3" },
  { title: "returns 2,048 bytes", code: "0x6108005ff3" },
  { title: "runs out of gas on memory expansion", code: `0x7f${"ff".repeat(32)}51` },
  { title: "overflows the stack", code: "0x5b5f5f56" },
  { title: "underflows the stack", code: "0x01" },
  { title: "jumps into PUSH data", code: "0x6003605b56" },
  { title: "jumps past the end of the code", code: "0x61ffff56" },
  { title: "ends with a truncated PUSH", code: "0x7f00" },
  // Returns 32 bytes of zero when 15,000 rounds fit into the gas, and does not at some more.
  { title: "uses nearly all gas", code: "0x61753060015b9003806005575f5260205ff3" },
];
