import { concat, dataSlice, toBeHex, toUtf8Bytes } from "ethers";
import type { LocalNode } from "../nodes/nodes";

/**
 * Describes the test validators of a local chain. The roster is encoded in each block's `miner` field, so that all
 * endpoints read the same roster from the chain, even after a restart.
 */
export interface Roster {
  /** The index of the first validator in the set that the next BSC epoch header announces. */
  readonly first: number;
  /** The number of validators in the announced set. */
  readonly count: number;
  /** Number of validators that do not vote. */
  readonly offline: number;
}

const DEFAULT: Roster = { first: 0, count: 4, offline: 0 };
const MARK = concat([toUtf8Bytes("test validators:"), "0x00"]);
const MARK_BYTES = 17;

/**
 * Decodes the roster in a block's `miner` field. If the field contains none, the default is four validators that all
 * vote.
 */
export function rosterOf(miner: string): Roster {
  if (dataSlice(miner, 0, MARK_BYTES) !== MARK) return DEFAULT;
  const [first, count, offline] = [0, 1, 2].map((at) => Number(dataSlice(miner, MARK_BYTES + at, MARK_BYTES + at + 1)));
  return { first, count, offline } as Roster;
}

/** Encodes a roster as a block's `miner`, for {@link rosterOf}. */
export function minerFor({ first, count, offline }: Roster): string {
  return concat([MARK, ...[first, count, offline].map((value) => toBeHex(value, 1))]);
}

/**
 * Changes the test validators, starting with the next block. `offline` validators stop voting, and finality stops if
 * more than a third of the set is offline. A new set (`first` and `count`) is announced in the next BSC epoch header,
 * and starts voting a few turns later.
 */
export async function commandValidators(node: Pick<LocalNode, "rpc">, change: Partial<Roster>): Promise<void> {
  const roster = { ...rosterOf(await node.rpc<string>("eth_coinbase")), ...change };
  await node.rpc("hardhat_setCoinbase", [minerFor(roster)]);
}
