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

interface State {
  readonly root: Uint8Array;
  readonly nextLeaf: number;
  readonly queue: bigint;
  readonly gas: bigint;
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

/** Arguments of `RollupVerifier.execute`. */
export function verifierCall(
  { root, nextLeaf, queue, gas }: State,
  { time, queueTime, queueTo, movesHalt }: BatchContext,
  body: Uint8Array,
  { indices, leaves, siblings, entries }: VerifierWitness,
): [LedgerStateStruct, BatchContextStruct, string, WitnessStruct] {
  const separator = TypedDataEncoder.hashDomain(DOMAIN);
  return [
    { root: hexlify(root), nextLeaf, queue, gas },
    { time, queueTime, queueTo, movesHalt, separator },
    hexlify(body),
    {
      indices: [...indices],
      leaves: leaves.map((leaf) => hexlify(leaf)),
      siblings: siblings.map((sibling) => hexlify(sibling)),
      entries: entries.map((entry) => hexlify(entry)),
    },
  ];
}
