import { toBeHex } from "ethers";
import { assemble } from "../assemble";

const MAX = `0x${"ff".repeat(32)}`;
const RETURN_TOP = "PUSH0 MSTORE 0x20 PUSH0 RETURN";
const bit = (index: number): string => toBeHex(1n << BigInt(index), 32);
const number = (value: number): string => toBeHex(value, 3);
const times = (count: number, source: string): string => `${source} `.repeat(count);

const STACK = [
  ...[1_022, 1_023, 1_024, 1_025].flatMap((height) => {
    const full = times(height, "PUSH0");
    return [
      full,
      `${full} JUMPDEST`,
      times(height, "PUSH0 JUMPDEST"),
      `${full} DUP1`,
      `${full} POP DUP1`,
      `${full} JUMPDEST DUP1 POP ${RETURN_TOP}`,
      `${full} SWAP16 ${RETURN_TOP}`,
    ];
  }),
  ...[15, 16, 17].flatMap((height) => {
    const words = `0x01 ${times(height - 1, "PUSH0")}`;
    return ["DUP16", "SWAP16", "JUMPDEST SWAP16"].map((last) => `${words} ${last} ${RETURN_TOP}`);
  }),
  // Needs more words than 16 bits can count.
  `PUSH0 PUSH0 JUMPDEST ${times(21_846, "CODECOPY")}`,
];

/** Ends of blocks, with instructions after them that would fail. */
const BLOCKS = [
  "STOP ADD",
  "PUSH0 PUSH0 RETURN ADD",
  "PUSH0 PUSH0 REVERT ADD",
  "INVALID ADD",
  "0x05 JUMP ADD ADD ADD",
  "0x06 JUMP JUMPDEST STOP JUMPDEST ADD",
  "PUSH0 0x06 JUMPI STOP JUMPDEST STOP",
  "0x01 0x06 JUMPI STOP JUMPDEST STOP",
  "0x01 0x06 JUMPI ADD",
];

/** Jumps to data, to the end and beyond, by large words and from the last byte. */
const JUMPS = [
  "0x04 JUMP JUMPDEST",
  "0x03 JUMP JUMPDEST",
  "0x04 JUMP 0x5b",
  "0x05 JUMP 0x00 JUMPDEST",
  "0x61 JUMP JUMPDEST",
  "PUSH0 PUSH0 JUMPI",
  "0x01 PUSH0 JUMPI",
  "PUSH0 JUMP STOP",
  "PUSH0 JUMPDEST JUMP",
  "JUMPDEST PUSH0 JUMP",
  ...[bit(32), bit(64), MAX].flatMap((far) => [`${far} JUMP`, `PUSH0 ${far} JUMPI STOP`, `0x01 ${far} JUMPI STOP`]),
  `0x02 PUSH0 JUMPDEST ${RETURN_TOP}`,
];

/** Code that ends inside a PUSH, and code of the greatest length. */
const ENDS = [
  "PUSH1",
  "PUSH32",
  `PUSH32 ${times(31, "JUMPDEST")}`,
  "0x02 JUMP PUSH32 JUMPDEST",
  "0x00 CALLDATALOAD 0x07 JUMPI STOP JUMPDEST 0x01 PUSH0 RETURN",
  times(24_576, "JUMPDEST"),
  `${times(24_543, "JUMPDEST")} ${MAX}`,
  `${times(24_570, "JUMPDEST")} 0x01 PUSH0 MSTORE PUSH1`,
];

/** Offsets and sizes beyond 32 and 64 bits, sizes of 0, and the last bytes of memory that 1,000,000 gas pay for. */
const MEMORY = [
  ...["KECCAK256", "RETURN", "REVERT"].flatMap((name) =>
    [
      `PUSH0 ${MAX}`,
      `0x01 ${MAX}`,
      `PUSH0 ${bit(32)}`,
      `${MAX} PUSH0`,
      `${bit(32)} PUSH0`,
      `${bit(64)} PUSH0`,
      "0x01 PUSH0",
      "0x21 0xff",
    ].map((operands) => `${operands} ${name}`),
  ),
  ...["CALLDATACOPY", "CODECOPY", "MCOPY"].flatMap((name) => [
    ...[`PUSH0 ${MAX} ${MAX}`, `0x01 PUSH0 ${MAX}`, `${MAX} PUSH0 PUSH0`, `${bit(32)} PUSH0 PUSH0`].map(
      (operands) => `${operands} ${name}`,
    ),
    ...[MAX, bit(32), bit(64)].map((far) => `0x01 ${far} PUSH0 ${name} PUSH0 MLOAD ${RETURN_TOP}`),
    `0xff 0x01 0xff ${name} 0xff MLOAD ${RETURN_TOP}`,
  ]),
  // Overlapping parts.
  `${MAX} PUSH0 MSTORE 0x40 PUSH0 0x01 MCOPY 0x40 0x02 0x01 MCOPY 0x20 MLOAD ${RETURN_TOP}`,
  ...[0, 1, 31, 32, 33, 0xffff, 699_840, 699_860, 699_872, 699_873, 699_900, 699_904, 0xffffff]
    .map(number)
    .flatMap((at) => [
      `${at} MLOAD ${RETURN_TOP}`,
      `0x01 ${at} MSTORE`,
      `0x01 ${at} MSTORE8`,
      `${at} PUSH0 KECCAK256 ${RETURN_TOP}`,
      `PUSH0 ${at} RETURN`,
    ]),
  ...[32, 33, 63, 64, 255]
    .map(bit)
    .flatMap((at) => [`${at} MLOAD`, `PUSH0 ${at} MSTORE`, `PUSH0 ${at} MSTORE8`, `${at} CALLDATALOAD ${RETURN_TOP}`]),
];

const VALUES = [
  ...[MAX, "0x01", "0x1f", "0x20"].map((at) => `${at} CALLDATALOAD ${RETURN_TOP}`),
  ...["CALLDATASIZE", "CODESIZE", "CALLVALUE"].map((name) => `${name} ${RETURN_TOP}`),
  // Around the 136 bytes that each round of the hash takes in.
  ...[0, 1, 7, 8, 31, 32, 33, 64, 134, 135, 136, 137, 271, 272, 273, 1_000].map(
    (size) => `${MAX} PUSH0 MSTORE ${MAX} 0x7f MSTORE ${number(size)} PUSH0 KECCAK256 ${RETURN_TOP}`,
  ),
  // An exponent costs gas by its length.
  ...[0, 1, 7, 8, 9, 15, 16, 63, 64, 65, 127, 128, 191, 192, 248, 255].map(
    (index) => `${bit(index)} 0x03 EXP ${RETURN_TOP}`,
  ),
];

/** Programs at the edges of stack, memory, jumps and length. */
export const EDGE_PROGRAMS: readonly Uint8Array[] = [STACK, BLOCKS, JUMPS, ENDS, MEMORY, VALUES]
  .flat()
  .map((source) => assemble(source));
