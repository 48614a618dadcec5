import { z } from "zod";
import { isHexBytes } from "../../../../protocol/hex";
import { address, uint64 } from "../../../../runtime/json";

/** Messages between rollup nodes: JSON with integers as decimal strings, parsed on both sides. */

/** Most certificates or entries per answer. */
export const NODE_PAGE = 256;
/** Longest entry of the queue. */
export const MAX_ENTRY_BYTES = 1_024;

const bytes32 = z.string().regex(/^0x[0-9a-f]{64}$/, "give 32 bytes of lowercase hex");
const signature = z.string().regex(/^0x[0-9a-f]{128}$/, "give 64 bytes of lowercase hex");
const hex = z
  .string()
  .max(2 + 2 * MAX_ENTRY_BYTES)
  .refine((value) => isHexBytes(value) && value.length > 2, "give bytes of hex");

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
  limit: z
    .string()
    .regex(/^[0-9]{1,3}$/, `give a whole number from 1 to ${NODE_PAGE}`)
    .transform(Number)
    .refine((limit) => limit >= 1 && limit <= NODE_PAGE, `give a whole number from 1 to ${NODE_PAGE}`)
    .default(NODE_PAGE),
});

/** Progress of a node, for its operator. */
export interface RollupProgress {
  /** Latest batch of the contract. */
  readonly latest: bigint;
  /** Latest batch that was re-executed and found correct. */
  readonly executed: bigint;
  readonly final: bigint;
  /** First canonical batch that is false. */
  readonly falseBatch: bigint | undefined;
}

export const progressAnswer = z.object({
  latest: uint64,
  executed: uint64,
  final: uint64,
  falseBatch: uint64.optional(),
});
