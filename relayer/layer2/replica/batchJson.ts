import { getBytes } from "ethers";
import * as z from "zod";
import type { DataMode } from "../../../protocol/layer2/batch";
import { uint64, lowercaseHex } from "../../../runtime/json";

const bytesOf = (length: number) => lowercaseHex(length).transform((value) => getBytes(value));

export const uint32 = z.int().min(0).max(0xffffffff);

/** Parses a batch from the JSON format that `toJson` produces. */
export const batchCodec = z.strictObject({
  number: uint64,
  parent: bytesOf(32),
  state: z.strictObject({ root: bytesOf(32), nextLeaf: uint32, queue: uint64, work: uint64 }),
  time: uint64,
  queueTime: uint64,
  postedAt: uint64,
  blockNumber: uint64,
  poster: bytesOf(20),
  mode: z.union([z.literal(0), z.literal(1)]).transform((mode): DataMode => mode),
  segments: uint32,
  data: bytesOf(32),
});
