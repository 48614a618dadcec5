import type { GatewayAbi } from "../../protocol/abi/gateway";
import type { Returned, Views } from "../../protocol/contractAbi";
import { extendAll, messageSeed, resultLeaf, resultSeed, type LaneEnds } from "../../protocol/crosschain/hashChain";
import { MAX_BATCH } from "../../protocol/crosschain/message";
import type { Attestation } from "../../runtime/ports";
import { opposite } from "../cassini/lane";
import type { BlockRepository } from "../store/repositories/blockRepository";
import type { LaneExcerpt } from "../store/repositories/evidenceRepository";
import { CHECKPOINT_INTERVAL, NO_EVIDENCE, checkpointAfter, headEvidence, resultEvidence } from "./proofs";
import type { Verdict } from "./verifier";

/*
 * Checks a lane header about the home chain against the lane's real history, as `InvalidStatement.sol` does. The
 * history comes from the store, and counts only if it leads to a hash chain head that the gateway holds.
 */

/** A lane of the home chain at one finalized block. */
export interface LaneSource {
  readonly lane: LaneEnds;
  readonly state: Returned<GatewayAbi, "laneState">;
  readonly gateway: Views<GatewayAbi>;
  readonly blocks: Pick<BlockRepository, "messages" | "leaves" | "results" | "resultOf">;
  /** History from an earlier check. It is extended with what the lane has added since. */
  readonly known: LaneExcerpt | undefined;
}

const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);

/** Checks the header's `toSeq` and `acc`. Returns `pending` if they are correct. */
export async function verifyMessages(statement: Attestation, source: LaneSource): Promise<Verdict> {
  const { lane, state, gateway, blocks } = source;
  const { header, target } = statement;
  const { toSeq } = header;
  const statements = [statement];
  if (toSeq > state.outSeq) return { proof: ["proveInvalidHead", target, statement, NO_EVIDENCE], statements };
  const start = await messagesFrom(toSeq, source);
  if (start === undefined) return "unknown";
  const { acc } = start;
  if (acc === header.acc) return "pending";

  const checkpoint = checkpointAfter(toSeq);
  const end = min(checkpoint * CHECKPOINT_INTERVAL, state.outSeq);
  const leaves = [...start.leaves, ...(await blocks.leaves(lane, toSeq + BigInt(start.leaves.length) + 1n, end))];
  const endAcc = end === state.outSeq ? state.outAcc : await gateway("checkpoint", target.chainId, checkpoint);
  if (extendAll(acc, leaves) !== endAcc) return "unknown";
  const evidence = headEvidence(toSeq, acc, leaves);
  return { proof: ["proveInvalidHead", target, statement, evidence], statements, excerpt: { acc, leaves } };
}

/** Returns the real hash chain head at `toSeq`, with any leaves after it that are already known. */
async function messagesFrom(toSeq: bigint, { lane, state, blocks, known }: LaneSource) {
  if (known !== undefined && "acc" in known) return known;
  if (toSeq === state.outSeq) return { acc: state.outAcc, leaves: [] };
  const acc = toSeq === 0n ? messageSeed(lane) : (await blocks.messages(lane, toSeq, toSeq))[0]?.acc;
  return acc === undefined ? undefined : { acc, leaves: [] };
}

/** Checks the header's `ackSeq` and `resAcc`. Returns `pending` if they are correct. */
export async function verifyAcknowledgments(statement: Attestation, source: LaneSource): Promise<Verdict> {
  const { lane, state, gateway, blocks } = source;
  const { header, target } = statement;
  const { ackSeq } = header;
  const statements = [statement];
  if (ackSeq > state.inSeq) return { proof: ["proveInvalidResult", target, statement, NO_EVIDENCE], statements };
  const start = await acknowledgmentsFrom(ackSeq, source);
  if (start === undefined) return "unknown";
  const { resAcc } = start;
  // Only whole batches are acknowledged, so a header that ends inside a batch is false whatever its `resAcc` is.
  const isBetweenBatches = (start.records[0]?.first ?? ackSeq + 1n) === ackSeq + 1n;
  if (isBetweenBatches && resAcc === header.resAcc) return "pending";

  // The checkpoint is stored at the end of the batch that crosses it.
  const limit = min(checkpointAfter(ackSeq) * CHECKPOINT_INTERVAL + BigInt(MAX_BATCH), state.inSeq);
  const later = await blocks.results(lane, start.records.at(-1)?.last ?? ackSeq, limit);
  const records = [...start.records, ...later];
  const crossing = records.findIndex(({ last }) => last >= checkpointAfter(ackSeq) * CHECKPOINT_INTERVAL);
  if (crossing >= 0) records.length = crossing + 1;
  const evidence = resultEvidence(ackSeq, resAcc, records);
  const { checkpoint } = evidence;
  const endAcc = checkpoint === 0n ? state.resAcc : await gateway("resultCheckpoint", target.chainId, checkpoint);
  if (extendAll(resAcc, records.map(resultLeaf)) !== endAcc) return "unknown";
  return { proof: ["proveInvalidResult", target, statement, evidence], statements, excerpt: { resAcc, records } };
}

/**
 * Returns the real hash chain head before the acknowledgment of message `ackSeq + 1`, with the acknowledgments from that
 * one on that are already known.
 */
async function acknowledgmentsFrom(ackSeq: bigint, { lane, state, blocks, known }: LaneSource) {
  if (known !== undefined && "resAcc" in known) return known;
  if (ackSeq === state.inSeq) return { resAcc: state.resAcc, records: [] };
  const next = await blocks.resultOf(lane, ackSeq + 1n);
  if (next === undefined) return undefined;
  const resAcc = next.first === 1n ? resultSeed(opposite(lane)) : (await blocks.resultOf(lane, next.first - 1n))?.acc;
  return resAcc === undefined ? undefined : { resAcc, records: [next] };
}
