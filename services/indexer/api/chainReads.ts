import * as z from "zod";
import { PARAMETER } from "../route";

const { address, hash } = PARAMETER;
const block = z.string().regex(/^(0x[0-9a-f]{1,14}|latest)$/, "expected a block number in hex, or latest");

/**
 * Schema of the JSON-RPC requests that the indexer forwards to a chain, so that clients can verify proofs. Each is
 * cheap for the RPC provider, and the client verifies the response itself.
 */
export const chainReadSchema = z.discriminatedUnion("method", [
  z.object({ method: z.literal("eth_getBlockByNumber"), params: z.tuple([block, z.literal(false)]) }),
  z.object({ method: z.literal("eth_getProof"), params: z.tuple([address, z.array(hash).max(16), block]) }),
  z.object({ method: z.literal("eth_getCode"), params: z.tuple([address, block]) }),
]);
