import { hexlify } from "ethers";
import type { Args } from "../../../../protocol/contractAbi";
import { encodeSegments } from "../../../../protocol/layer2/batch";
import { ROLLUP, type RollupAbi } from "../../../../protocol/abi/rollup";
import { wordToHex } from "../../../../protocol/hex";
import { abiState } from "../../contract/rollupCalls";
import type { SealedBatch } from "../execution/engine";
import type { ChainHead } from "../sequencerPorts";

const WORD_BYTES = 32;

/** Encodes the `postBatch` call, which posts a batch in calldata. */
export function calldataCall(batch: SealedBatch, parent: ChainHead): string {
  const segments = encodeSegments(batch.segments);
  const padded = Buffer.alloc(Math.ceil(segments.length / WORD_BYTES) * WORD_BYTES);
  padded.set(segments);
  // The call encoded without segments ends in their length, 0. Append them by hand, as ethers takes 90 ms for a full
  // batch.
  const empty = ROLLUP.encodeFunctionData("postBatch", [claimOf(batch, parent), "0x"]);
  return `${empty.slice(0, -2 * WORD_BYTES)}${wordToHex(BigInt(segments.length)).slice(2)}${padded.toString("hex")}`;
}

/** Encodes the `postBlobs` call, which posts a batch in blobs. */
export function blobCall(batch: SealedBatch, parent: ChainHead): string {
  return ROLLUP.encodeFunctionData("postBlobs", [claimOf(batch, parent), batch.segments.length]);
}

function claimOf({ state, header }: SealedBatch, parent: ChainHead): Args<RollupAbi, "postBatch">[0] {
  return {
    parent: hexlify(parent.hash),
    parentBlock: parent.blockNumber,
    state: abiState(state),
    time: header.time,
    queueTime: header.queueTime,
  };
}
