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
  readonly offline: number;
}

const DEFAULT: Roster = { first: 0, count: 4, offline: 0 };
const MARK = concat([toUtf8Bytes("test validators:"), "0x00"]);
const MARK_BYTES = 17;

/** Decodes the roster in a block's `miner`; by default four validators that all vote. */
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
 * Changes the validators from the next block on. `offline` validators do not vote; a third of the set prevents finality.
 * A new set (`first`, `count`) is announced by the next epoch's header, and votes some turns later.
 */
export async function commandValidators(node: Pick<LocalNode, "rpc">, change: Partial<Roster>): Promise<void> {
  const roster = { ...rosterOf(await node.rpc<string>("eth_coinbase")), ...change };
  await node.rpc("hardhat_setCoinbase", [minerFor(roster)]);
}
