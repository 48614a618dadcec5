import { getBytes, id } from "ethers";
import type { GameRulesAbi } from "../../protocol/abi/gameRules";
import type { FunctionName } from "../../protocol/contractAbi";

const WORD = 32;

/** Returns the four-byte selector of a rules function. */
export function selector(signature: `${FunctionName<GameRulesAbi>}(${string})`): Uint8Array {
  return getBytes(id(signature)).slice(0, 4);
}

const SELECTORS = {
  start: selector("start(bytes,uint256)"),
  startWithItems: selector("startWithItems(bytes,uint256[])"),
  play: selector("play(bytes,uint256,bytes)"),
  turn: selector("turn(bytes)"),
  expire: selector("expire(bytes)"),
  outcome: selector("outcome(bytes)"),
  score: selector("score(bytes)"),
};

/** The call to `ILiveGame.isLive`, which has no arguments. */
export const IS_LIVE_INPUT = selector("isLive()");

/**
 * Encodes a call to `IGame.start` in the same way as `abi.encodeCall`. The encoding is written by hand, because a
 * general ABI encoder takes as long as executing a whole move of a small game.
 */
export function startInput(setup: Uint8Array, players: bigint): Uint8Array {
  return encodeCall(SELECTORS.start, [setup, players]);
}

export function startWithItemsInput(setup: Uint8Array, items: readonly bigint[]): Uint8Array {
  // A `uint256[]` is encoded like `bytes` with the same content, except for the length word.
  const input = encodeCall(SELECTORS.startWithItems, [setup, new Uint8Array(WORD * items.length)]);
  const words = [BigInt(items.length), ...items];
  words.forEach((word, i) => setWord(input, input.length - WORD * (words.length - i), word));
  return input;
}

export function playInput(state: Uint8Array, player: bigint, move: Uint8Array): Uint8Array {
  return encodeCall(SELECTORS.play, [state, player, move]);
}

/** Encodes a call of a function whose only argument is a state. */
export function stateInput(name: "turn" | "expire" | "outcome" | "score", state: Uint8Array): Uint8Array {
  return encodeCall(SELECTORS[name], [state]);
}

function padded(bytes: Uint8Array): number {
  return Math.ceil(bytes.length / WORD) * WORD;
}

/** Encodes a call whose arguments are `bytes` values and 32-byte words. */
export function encodeCall(name: Uint8Array, args: readonly (Uint8Array | bigint)[]): Uint8Array {
  const tails = args.map((arg) => (typeof arg === "bigint" ? 0 : WORD + padded(arg)));
  const input = new Uint8Array(4 + args.length * WORD + tails.reduce((sum, tail) => sum + tail, 0));
  input.set(name);
  let tailAt = args.length * WORD;
  for (const [index, arg] of args.entries()) {
    const headAt = 4 + index * WORD;
    if (typeof arg === "bigint") {
      setWord(input, headAt, arg);
      continue;
    }
    setWord(input, headAt, BigInt(tailAt));
    setWord(input, 4 + tailAt, BigInt(arg.length));
    input.set(arg, 4 + tailAt + WORD);
    tailAt += WORD + padded(arg);
  }
  return input;
}

function setWord(bytes: Uint8Array, at: number, word: bigint): void {
  bytes.fill(0, at, at + WORD);
  // Most words are small, and their leading zeros need no bigint arithmetic.
  for (let index = WORD - 1; word > 0n && index >= 0; index--) {
    bytes[at + index] = Number(word & 0xffn);
    word >>= 8n;
  }
}
