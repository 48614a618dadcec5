import { RelayerError } from "../../errors";
import type { VerifiedHeader } from "./verifyHeader";

/** Maximum number of final blocks that a `FinalBlocks` implementation caches in memory. */
export const CACHED_BLOCKS = 1_024;

/** Source of final blocks. */
export interface FinalBlocks {
  /** The newest final block; its number never decreases. */
  newest(signal: AbortSignal): Promise<VerifiedHeader>;
  /** A final block by number; rejects with a retriable error if it is not final yet. */
  at(number: bigint, signal: AbortSignal): Promise<VerifiedHeader>;
}

/** Retriable error for a block above the newest final one. */
export function notFinalYet(number: bigint, final: bigint): RelayerError {
  return new RelayerError("ENDPOINT_UNAVAILABLE", `block ${number} is not final yet`, {
    retriable: true,
    context: { number, final },
  });
}
