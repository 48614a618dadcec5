import { ZeroHash, concat } from "ethers";
import { CERTIFICATE_SLASHING, type CertificateSlashingAbi } from "../../protocol/abi/certificateSlashing";
import { SLASHING, type SlashingAbi } from "../../protocol/abi/slashing";
import { CHECKPOINT_INTERVAL as MESSAGES_PER_CHECKPOINT } from "../../protocol/api/indexedMessage";
import type { AbiTypes, Args, FunctionName } from "../../protocol/contractAbi";
import { headerPositions, rotationPosition } from "../../protocol/crosschain/equivocation";
import { encodeResult, resultLeaf, type ResultRecord } from "../../protocol/crosschain/hashChain";
import type { Attestation, RotationAttestation } from "../../runtime/ports";
import type { Statement } from "../store/statement";

/*
 * Builds the proofs that the slashing contracts accept, for both the relayer and the `validator:slash` task. Building a
 * proof does not check that it is valid.
 */

type CallOf<Abi extends AbiTypes> = {
  [Name in FunctionName<Abi> & `prove${string}`]: readonly [Name, ...Args<Abi, Name>];
}[FunctionName<Abi> & `prove${string}`];

/** A function of `Slashing` or `CertificateSlashing`, and its arguments. */
export type Proof = CallOf<SlashingAbi> | CallOf<CertificateSlashingAbi>;

/** The name of the offense that each function proves, as it appears in logs, metrics and `relayer status`. */
export const OFFENSES: Readonly<Record<Proof[0], string>> = {
  proveMessages: "conflicting_messages",
  proveResults: "conflicting_acknowledgments",
  proveBlock: "conflicting_headers",
  proveRotations: "conflicting_rotations",
  proveInvalidHead: "false_messages",
  proveInvalidResult: "false_acknowledgments",
  proveInvalidRotation: "false_rotation",
  proveInvalidCertificate: "false_certificate",
};

/** A gateway stores a checkpoint of a lane's hash chains once per this many messages. */
export const CHECKPOINT_INTERVAL = BigInt(MESSAGES_PER_CHECKPOINT);

/** Returns the index of the first checkpoint after a sequence number. */
export const checkpointAfter = (seq: bigint): bigint => seq / CHECKPOINT_INTERVAL + 1n;

/** Empty evidence. It is enough to disprove a lane header whose sequence number is beyond the end of the lane. */
export const NO_EVIDENCE = { acc: ZeroHash, resAcc: ZeroHash, next: "0x", leavesAfter: "0x", checkpoint: 0n };

/** Returns a proof's calldata, and the name of the registry's getter for the contract that accepts it. */
export function encodeProof([name, ...args]: Proof) {
  return name === "proveInvalidCertificate"
    ? ({ contract: "certificateSlashing", data: CERTIFICATE_SLASHING.dynamic.encodeFunctionData(name, args) } as const)
    : ({ contract: "slashing", data: SLASHING.dynamic.encodeFunctionData(name, args) } as const);
}

/** Builds the proof that a rotation or a certificate is false. Unlike a lane header, neither needs further evidence. */
export function standaloneProof(statement: Exclude<Statement, { readonly header: unknown }>): Proof {
  if ("rotation" in statement) return ["proveInvalidRotation", statement.target, statement];
  const { batchHash, number, epoch } = statement.certificate;
  return ["proveInvalidCertificate", batchHash, number, epoch, statement.signature];
}

const HEADER_CONFLICTS = { block: "proveBlock", to_seq: "proveMessages", ack_seq: "proveResults" } as const;

/**
 * Yields a proof for each statement that conflicts with an earlier one in the list. All statements must have the same
 * signer. Two certificates are never an offense as a pair, but at most one of them can be for a canonical batch.
 */
export function* equivocations(
  statements: readonly Statement[],
): Generator<{ readonly proof: Proof; readonly statements: readonly Statement[] }> {
  const seen = new Map<string, { readonly content: string; readonly statement: Attestation | RotationAttestation }>();
  for (const statement of statements) {
    if ("certificate" in statement) continue;
    const { target } = statement;
    const positions =
      "header" in statement
        ? headerPositions(statement.header, target)
        : [rotationPosition(statement.rotation, target)];
    for (const { scope, kind, position, content } of positions) {
      const key = `${scope} ${kind} ${position}`;
      const earlier = seen.get(key) ?? { content, statement };
      seen.set(key, earlier);
      if (earlier.content === content) continue;
      const first = earlier.statement;
      if ("rotation" in first && "rotation" in statement) {
        yield { proof: ["proveRotations", target, first, statement], statements: [first, statement] };
      } else if ("header" in first && "header" in statement && kind !== "rotation") {
        yield { proof: [HEADER_CONFLICTS[kind], target, first, statement], statements: [first, statement] };
      }
    }
  }
}

/**
 * Builds the `ISlashing.HeadEvidence` for a lane header's `toSeq`.
 * @param acc The real hash chain head at `toSeq`.
 * @param leaves The leaves of the messages after `toSeq`, at least up to the next checkpoint or the end of the lane.
 */
export function headEvidence(toSeq: bigint, acc: string, leaves: readonly string[]) {
  return { acc, leavesAfter: concat(leaves.slice(0, Number(checkpointAfter(toSeq) * CHECKPOINT_INTERVAL - toSeq))) };
}

/**
 * Builds the `ISlashing.ResultEvidence` for a lane header's `ackSeq`.
 * @param resAcc The real hash chain head before `records`.
 * @param records The acknowledgments from the one that covers message `ackSeq + 1`, at least up to the next checkpoint
 * or the end of the lane.
 */
export function resultEvidence(ackSeq: bigint, resAcc: string, records: readonly ResultRecord[]) {
  const [next] = records;
  if (next === undefined) return NO_EVIDENCE;
  const checkpoint = checkpointAfter(ackSeq);
  const end = records.findIndex(({ last }) => last >= checkpoint * CHECKPOINT_INTERVAL);
  return {
    resAcc,
    next: encodeResult(next),
    leavesAfter: concat(records.slice(1, end < 0 ? undefined : end + 1).map(resultLeaf)),
    checkpoint: end < 0 ? 0n : checkpoint,
  };
}
