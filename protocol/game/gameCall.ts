/**
 * Decodes the return data of a game's rules contract in the same way as the `GameCall` library. Anything other than the
 * exact encoding of a value within the limits is rejected.
 */

import { isHexBytes } from "../hex";

/** The range of gas limits that a game can register for each call to its rules. */
export const MIN_CALL_GAS = 10_000;
export const MAX_CALL_GAS = 1_000_000;
/** The highest rake that a game can register, in basis points. */
export const MAX_RAKE_BPS = 1_000;
/** The maximum size of a game state, in bytes. A state must also have at least one byte. */
export const MAX_STATE_BYTES = 1_024;
/**
 * The maximum size of a move or a setup, in bytes. Layer 2 encodes the length in one byte. Because a game must work on
 * layer 1, in state channels and on layer 2, use this limit for everything that a player sends or a studio tests.
 */
export const MAX_MOVE_BYTES = 255;
/**
 * The maximum size of a move or a setup that the layer 1 contracts accept, which is one byte more than
 * `MAX_MOVE_BYTES`. Use it only to check what someone else has sent to those contracts or signed for them.
 */
export const MAX_INPUT_BYTES = 256;
export const MAX_PLAYERS = 16;
export const TOTAL_BPS = 10_000n;

/** The result of a game, as reported by its rules. */
export interface Outcome {
  /** True once the game has ended. */
  readonly over: boolean;
  /**
   * Each player's share of the pot, in basis points. The shares sum to 10,000 if `over`, and are meaningless before.
   */
  readonly shareBps: readonly bigint[];
}

/** Returns true if a game can register this gas limit for calls to its rules. */
export function isCallGas(gas: number): boolean {
  return Number.isInteger(gas) && gas >= MIN_CALL_GAS && gas <= MAX_CALL_GAS;
}

/** True if rules may be called with this state. */
export function isState(state: Uint8Array): boolean {
  return state.length !== 0 && state.length <= MAX_STATE_BYTES;
}

/** True if rules may be called with this setup or move. */
export function isInput(input: Uint8Array, maxBytes = MAX_INPUT_BYTES): boolean {
  return input.length <= maxBytes;
}

/**
 * Returns true if a hex string is a move or a setup that can be encoded on layer 1, in state channels and on layer 2.
 */
export function isEncodableMove(hex: string): boolean {
  return hex.length <= 2 + 2 * MAX_MOVE_BYTES && isHexBytes(hex);
}

/** True if rules may be called with this number of players. */
export function isPlayerCount(players: bigint): boolean {
  return players >= 1n && players <= BigInt(MAX_PLAYERS);
}

/**
 * Decodes the game state from the return data of `start`, `play` or `expire`. Returns undefined if the data is
 * malformed. The padding after the state is ignored.
 */
export function readState(returnData: Uint8Array): Uint8Array | undefined {
  if (returnData.length < 96 || returnData.length > 64 + MAX_STATE_BYTES || word(returnData, 0) !== 32n) {
    return undefined;
  }
  const length = word(returnData, 32);
  if (length === 0n || length > BigInt(MAX_STATE_BYTES)) return undefined;
  if (returnData.length !== 64 + Math.ceil(Number(length) / 32) * 32) return undefined;
  return returnData.slice(64, 64 + Number(length));
}

/** Decodes the return data of `turn`. Returns undefined if it is malformed. */
export function readTurn(returnData: Uint8Array): bigint | undefined {
  return returnData.length === 32 ? word(returnData, 0) : undefined;
}

/** Decodes the return data of `outcome`. Returns undefined if it is malformed. */
export function readOutcome(returnData: Uint8Array, players: bigint): Outcome | undefined {
  if (!isPlayerCount(players) || returnData.length !== 96 + 32 * Number(players)) return undefined;
  const first = word(returnData, 0);
  if (first > 1n || word(returnData, 32) !== 64n || word(returnData, 64) !== players) return undefined;
  const over = first === 1n;
  const shareBps = Array.from({ length: Number(players) }, (_, index) => word(returnData, 96 + 32 * index));
  if (over && shareBps.reduce((sum, share) => sum + share, 0n) !== TOTAL_BPS) return undefined;
  return { over, shareBps };
}

function word(bytes: Uint8Array, offset: number): bigint {
  let value = 0n;
  // Most words are small, and their leading zeros need no bigint arithmetic.
  for (const byte of bytes.subarray(offset, offset + 32)) if (byte || value) value = (value << 8n) | BigInt(byte);
  return value;
}
