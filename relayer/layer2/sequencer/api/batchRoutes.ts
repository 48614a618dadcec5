import type { Batch, PostedSegment } from "../../../../protocol/layer2/batch";
import { notFound, parseRequest, type HttpError } from "../../../../runtime/http/httpError";
import type { KnownBatch } from "../../replica/knownBatch";
import type { Sequencer } from "../sequencer";
import { jsonOf } from "./leafJson";
import { batchParams, indexParams, proofQuery, segmentParams } from "./requestMessages";
import { stateOf } from "./stateRoutes";
import type { Router } from "./router";

/** A leaf of a batch's state with its Merkle path. */
export interface LeafProof {
  readonly batch: Batch;
  readonly hash: Uint8Array;
  readonly index: number;
  readonly leaf: Uint8Array;
  readonly siblings: readonly Uint8Array[];
}

/**
 * Access to posted batches and Merkle proofs, provided by the follower node that re-executes the rollup in the same
 * process.
 */
export interface ChainArchive {
  /** Proves a leaf in the latest posted or final batch; undefined if it is not there. */
  prove(leaf: number, at: "posted" | "final", signal: AbortSignal): Promise<LeafProof | undefined>;
  /**
   * Returns the posted batch with this number, or undefined if the node has not reached it yet or no longer stores it.
   */
  batch(number: bigint): KnownBatch | undefined;
  /** Segments of a batch, read from layer 1. */
  segments(number: bigint, signal: AbortSignal): Promise<readonly PostedSegment[] | undefined>;
}

/** Registers the routes that serve batches, their segments and Merkle proofs of leaves. */
export function batchRoutes(
  api: Router,
  sequencer: Pick<Sequencer, "batch" | "progress" | "state">,
  archive: ChainArchive | undefined,
): void {
  const { progress } = sequencer;
  // A read ends with its thread at the latest.
  const { signal } = new AbortController();

  api.get("/rollup/proofs/:index", async (request) => {
    const { index } = parseRequest(indexParams, request.params);
    const { at } = parseRequest(proofQuery, request.query);
    const proof = await archive?.prove(index, at, signal);
    if (proof === undefined) {
      throw notFound("NOT_IN_BATCH", `leaf ${index} is not in the latest ${at} batch that is known here`);
    }
    return jsonOf(proof);
  });

  api.get("/rollup/batches/:number", async (request) => {
    const { number } = parseRequest(batchParams, request.params);
    stateOf(sequencer);
    const sealed = sequencer.batch(number);
    const found = number > progress.posted ? undefined : archive?.batch(number);
    const unknown = notFound("UNKNOWN_BATCH", `batch ${number} is not known here`);
    if (sealed === undefined && found === undefined) throw unknown;
    const { time, queueTime } = sealed?.header ?? found?.batch ?? reject(unknown);
    const { root, nextLeaf, queue, work } = sealed?.state ?? found?.batch.state ?? reject(unknown);
    return jsonOf({
      number,
      status: progress.statusOf(number),
      time,
      queueTime,
      state: { root, nextLeaf, queue, work },
      segments: sealed?.segments.length ?? found?.batch.segments,
      ...(sealed !== undefined && { transactions: sealed.transactions }),
      ...(found !== undefined && { hash: found.hash, batch: found.batch }),
    });
  });

  api.get("/rollup/batches/:number/segments/:segment", async (request) => {
    const { number, segment } = parseRequest(segmentParams, request.params);
    stateOf(sequencer);
    const sealed = sequencer.batch(number);
    const segments = sealed?.segments ?? (await archive?.segments(number, signal));
    const found = segments?.[segment];
    if (found === undefined) throw notFound("UNKNOWN_BATCH", `segment ${segment} of batch ${number} is not known here`);
    return jsonOf({ ...found, ...(sealed !== undefined && { results: sealed.results[segment] }) });
  });
}

function reject(rejection: HttpError): never {
  throw rejection;
}
