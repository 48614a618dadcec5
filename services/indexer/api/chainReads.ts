import * as z from "zod";
import { PARAMETER } from "../route";

const { address, hash } = PARAMETER;
const block = z.string().regex(/^(0x[0-9a-f]{1,14}|latest)$/, "expected a block number in hex, or latest");

/** Requests that a proof needs of a chain. Each is cheap for the endpoint, and the client checks its answer. */
export const chainReadSchema = z.discriminatedUnion("method", [
  z.object({ method: z.literal("eth_getBlockByNumber"), params: z.tuple([block, z.literal(false)]) }),
  z.object({ method: z.literal("eth_getProof"), params: z.tuple([address, z.array(hash).max(16), block]) }),
  z.object({ method: z.literal("eth_getCode"), params: z.tuple([address, block]) }),
]);
