import { concat, dataSlice, toBeHex, toUtf8Bytes } from "ethers";
import type { LocalNode } from "../nodes/nodes";

/**
 * The test validators of a local chain. They are encoded in a block's `miner`, so that all endpoints read the same from
 * the chain, also after a restart.
 */
export interface Roster {
  /** First validator of the set that the next epoch's header announces. */
  readonly first: number;
  /** Size of that set. */
  readonly count: number;
  /** Number of validators that do not vote. */
  readonly silent: number;
}

const DEFAULT: Roster = { first: 0, count: 4, silent: 0 };
const MARK = concat([toUtf8Bytes("test validators:"), "0x00"]);
const MARK_BYTES = 17;

/** Decodes the roster in a block's `miner`; by default four validators that all vote. */
export function rosterOf(miner: string): Roster {
  if (dataSlice(miner, 0, MARK_BYTES) !== MARK) return DEFAULT;
  const [first, count, silent] = [0, 1, 2].map((at) => Number(dataSlice(miner, MARK_BYTES + at, MARK_BYTES + at + 1)));
  return { first, count, silent } as Roster;
}

/** Encodes a roster as a block's `miner`, for {@link rosterOf}. */
export function minerFor({ first, count, silent }: Roster): string {
  return concat([MARK, ...[first, count, silent].map((value) => toBeHex(value, 1))]);
}

/**
 * Changes the validators from the next block on. `silent` validators do not vote; a third of the set prevents finality.
 * A new set (`first`, `count`) is announced by the next epoch's header, and votes some turns later.
 */
export async function commandValidators(node: Pick<LocalNode, "rpc">, change: Partial<Roster>): Promise<void> {
  const roster = { ...rosterOf(await node.rpc<string>("eth_coinbase")), ...change };
  await node.rpc("hardhat_setCoinbase", [minerFor(roster)]);
}
