import { getBytes, hexlify } from "ethers";
import { z } from "zod";
import type { Batch, DataMode } from "../../../../protocol/layer2/batches/batch";
import { toJson, uint64, lowercaseHex } from "../../../../runtime/json";

const bytesOf = (length: number) => lowercaseHex(length).transform((value) => getBytes(value));

export const uint32 = z.int().min(0).max(0xffffffff);

/** A batch in JSON. */
export const batchCodec = z.strictObject({
  number: uint64,
  parent: bytesOf(32),
  state: z.strictObject({ root: bytesOf(32), nextLeaf: uint32, queue: uint64, gas: uint64 }),
  time: uint64,
  queueTime: uint64,
  postedAt: uint64,
  blockNumber: uint64,
  poster: bytesOf(20),
  mode: z.union([z.literal(0), z.literal(1)]).transform((mode): DataMode => mode),
  segments: uint32,
  data: bytesOf(32),
});

/** Returns the JSON that `batchCodec` reads. */
export function batchJson(batch: Batch): unknown {
  const { parent, poster, data, state, ...rest } = batch;
  const hex = { parent: hexlify(parent), poster: hexlify(poster), data: hexlify(data) };
  return toJson({ ...rest, ...hex, state: { ...state, root: hexlify(state.root) } });
}
