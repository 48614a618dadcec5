import * as z from "zod";
import { isHexBytes } from "../../../protocol/hex";
import { address, uint64, lowercaseHex, wholeNumber } from "../../../runtime/json";

/**
 * The wire format of messages between rollup nodes, which is JSON with integers encoded as decimal strings. Both the
 * server and the client validate what they receive.
 */

/** Maximum number of certificates or L1 queue entries per response. */
export const NODE_PAGE = 256;
/** The maximum size of an L1 queue entry, in bytes. */
export const MAX_ENTRY_BYTES = 1_024;

const bytes32 = lowercaseHex(32);
const signature = lowercaseHex(64);
const hex = z
  .string()
  .max(2 + 2 * MAX_ENTRY_BYTES)
  .refine((value) => isHexBytes(value) && value.length > 2, "Expected bytes of hex");

export const certificatesPage = z.object({
  certificates: z
    .array(z.object({ batchHash: bytes32, number: uint64, epoch: uint64, signer: address, signature }))
    .max(NODE_PAGE),
});

export const entriesPage = z.object({
  entries: z.array(z.object({ number: uint64, entry: hex })).max(NODE_PAGE),
});

export const certificatesQuery = z.strictObject({ after: uint64.default(0n) });

export const entriesQuery = z.strictObject({
  from: uint64,
  limit: wholeNumber(NODE_PAGE)
    .refine((limit) => limit > 0, "Expected at least 1")
    .default(NODE_PAGE),
});

/** Progress of a node, for its operator. */
export interface RollupProgress {
  /** Latest batch of the contract. */
  readonly latest: bigint;
  /** Latest batch that was re-executed and found correct. */
  readonly executed: bigint;
  readonly final: bigint;
  /** The number of the first invalid batch in the canonical chain, or undefined if none has been found. */
  readonly invalidBatch: bigint | undefined;
}

export const progressResponseSchema = z.object({
  latest: uint64,
  executed: uint64,
  final: uint64,
  invalidBatch: uint64.optional(),
});
