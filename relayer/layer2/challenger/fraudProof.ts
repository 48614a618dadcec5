import { AbiCoder, hexlify, keccak256 } from "ethers";
import { DATA_MODE, segmentHash } from "../../../protocol/layer2/batch";
import { BLOB_OPENING_TYPE } from "../../../protocol/layer2/batches/blobs";
import type { LedgerCrypto } from "../../../protocol/layer2/crypto";
import type { BlobProver } from "../kzg/blobProver";
import type { InvalidSegment, PostedBatch } from "../replica/replica";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { abiBatch, abiState } from "../contract/rollupCalls";

const coder = AbiCoder.defaultAbiCoder();
const OPENING = ["tuple(bytes32[] segmentHashes, bytes32 bodyHashBefore, bytes body, bytes32 claimed)"];
const WITNESS = "tuple(uint256[] indices, bytes[] leaves, bytes32[] siblings, bytes[] entries)";
const COMMITMENT = ["bytes32", "uint256", WITNESS, "address", "bytes32"];

/** Encodes the proof of one segment's contents (its opening) for a batch that was posted in calldata. */
function calldataOpening(crypto: LedgerCrypto, { segments }: PostedBatch, at: number): string {
  const { body, claimed } = segments[at] as PostedBatch["segments"][number];
  const before = segments[at - 1];
  const bodyHashBefore = before === undefined ? new Uint8Array(32) : crypto.keccak256(before.body);
  const segmentHashes = segments.map((segment) => segmentHash(crypto, segment));
  return coder.encode(OPENING, [{ segmentHashes, bodyHashBefore, body, claimed }]);
}

/** Encodes the proof of one segment's contents (its opening) for a batch that was posted in blobs. */
async function blobOpening(prover: Pick<BlobProver, "open">, { blobs }: PostedBatch, at: number): Promise<string> {
  return coder.encode([BLOB_OPENING_TYPE], [await prover.open(blobs ?? [], at)]);
}

/** Prover and salt of a fraud proof. */
export interface ProofClaim {
  readonly prover: string;
  readonly salt: string;
}

const abiWitness = ({ leaves, siblings, entries }: InvalidSegment["witness"]) => ({
  indices: leaves.map(({ index }) => index),
  leaves: leaves.map(({ bytes }) => hexlify(bytes)),
  siblings: siblings.map((sibling) => hexlify(sibling)),
  entries: entries.map((entry) => hexlify(entry)),
});

/**
 * Computes the commitment that a prover publishes before revealing a fraud proof. It prevents others from copying the
 * proof and taking the reward.
 */
export function commitmentOf({ batch, segment, witness }: InvalidSegment, { prover, salt }: ProofClaim): string {
  return keccak256(coder.encode(COMMITMENT, [batch.hash, segment, abiWitness(witness), prover, salt]));
}

/** Encodes the `proveFraud` call for an invalid segment. */
export async function fraudProofCall(
  { crypto, blobProver }: { readonly crypto: LedgerCrypto; readonly blobProver: Pick<BlobProver, "open"> },
  { batch: posted, parent, segment, before, witness }: InvalidSegment,
  claim: ProofClaim,
): Promise<string> {
  const inCalldata = posted.batch.mode === DATA_MODE.Calldata;
  const proof = {
    batch: abiBatch(posted.batch),
    parent: abiBatch(parent),
    segment,
    before: abiState(before),
    opening: inCalldata ? calldataOpening(crypto, posted, segment) : await blobOpening(blobProver, posted, segment),
    witness: abiWitness(witness),
    ...claim,
  };
  return ROLLUP.encodeFunctionData("proveFraud", [proof]);
}
