import { TypedDataEncoder, hexlify } from "ethers";
import { ethers } from "hardhat";
import type { BatchContext } from "../../../protocol/layer2/transition/authority";
import type { Multiproof } from "../../../protocol/layer2/ledger/tree";
import type {
  BatchContextStruct,
  LedgerStateStruct,
  RollupVerifier,
  WitnessStruct,
} from "../../../typechain-types/contracts/layer2/RollupVerifier";
import { DOMAIN } from "./ledger";

const SEPARATOR = TypedDataEncoder.hashDomain(DOMAIN);

interface State {
  readonly root: Uint8Array;
  readonly nextLeaf: number;
  readonly queue: bigint;
  readonly work: bigint;
}

export interface VerifierWitness {
  /** Indices of the leaves, ascending. */
  readonly indices: readonly number[];
  readonly leaves: readonly Uint8Array[];
  readonly siblings: Multiproof;
  readonly entries: readonly Uint8Array[];
}

export async function deployVerifier(): Promise<RollupVerifier> {
  return ethers.deployContract("RollupVerifier", [await ethers.deployContract("SessionExecutor")]);
}

/** Returns the arguments of `RollupVerifier.execute`. The witness is copied as bytes, because ethers parses hex slowly. */
export function verifierCall(
  { root, nextLeaf, queue, work }: State,
  { time, queueTime, queueTo, movesHalt }: BatchContext,
  body: Uint8Array,
  { indices, leaves, siblings, entries }: VerifierWitness,
): [LedgerStateStruct, BatchContextStruct, string, WitnessStruct] {
  return [
    { root: hexlify(root), nextLeaf, queue, work },
    { time, queueTime, queueTo, movesHalt, separator: SEPARATOR },
    hexlify(body),
    {
      indices: [...indices],
      leaves: leaves.map((leaf) => Uint8Array.from(leaf)),
      siblings: siblings.map((sibling) => Uint8Array.from(sibling)),
      entries: entries.map((entry) => Uint8Array.from(entry)),
    },
  ];
}
