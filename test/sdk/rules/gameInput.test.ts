import { expect } from "chai";
import { Interface, hexlify } from "ethers";
import { playInput, startInput, stateInput } from "../../../sdk/rules/gameInput";

const GAME = new Interface([
  "function start(bytes setup, uint256 players)",
  "function play(bytes state, uint256 player, bytes move)",
  "function turn(bytes state)",
  "function expire(bytes state)",
  "function outcome(bytes state)",
]);
/** Lengths around the size of a word, and the longest ones. */
const LENGTHS = [0, 1, 31, 32, 33, 64, 256] as const;
const STATE_LENGTHS = [...LENGTHS, 1_023, 1_024] as const;
const NUMBERS = [0n, 1n, 16n, (1n << 64n) - 1n, 1n << 64n, (1n << 256n) - 1n] as const;

/** Returns bytes in which all words differ. */
function filled(length: number): Uint8Array {
  return Uint8Array.from({ length }, (_, index) => (index * 31 + (index >> 5)) % 251);
}

describe("Calldata encoders for game rules", () => {
  it("produces the same calldata as ethers for start, play, turn, expire and outcome", () => {
    for (const length of STATE_LENGTHS) {
      const bytes = filled(length);
      for (const name of ["turn", "expire", "outcome"] as const) {
        expect(hexlify(stateInput(name, bytes))).to.equal(GAME.encodeFunctionData(name, [bytes]));
      }
      for (const [at, number] of NUMBERS.entries()) {
        expect(hexlify(startInput(bytes, number))).to.equal(GAME.encodeFunctionData("start", [bytes, number]));
        const move = filled(LENGTHS[at] as number);
        const expected = GAME.encodeFunctionData("play", [bytes, number, move]);
        expect(hexlify(playInput(bytes, number, move))).to.equal(expected);
      }
    }
  });
});
