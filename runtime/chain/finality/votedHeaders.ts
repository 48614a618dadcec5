import type { BscFinality } from "../../../protocol/bsc/finality";
import { FinalityError, provesNothing } from "../../../protocol/bsc/finalityError";
import type { RpcHeader } from "../../../protocol/proofs/blockHeader";
import { byLaterVotes } from "../../../sdk/chain/laterVotes";
import { RelayerError } from "../../errors";
import type { Endpoint } from "../endpoints/endpointPool";
import { fields, quantity, toQuantity } from "../endpoints/quantity";
import { updateAdvice, verifyHeader, type VerifiedHeader } from "./verifyHeader";

/** A header to prove, and the header that usually has the votes that finalize it. */
export type Shown = readonly [header: RpcHeader, twoLater: RpcHeader];

/** Fetches an unverified header from an endpoint. */
export async function headerOf(endpoint: Endpoint, at: bigint | "latest", signal: AbortSignal): Promise<RpcHeader> {
  const response = await endpoint.ask("eth_getBlockByNumber", [at === "latest" ? at : toQuantity(at), false], signal);
  if (response === null) throw new Error(`the endpoint does not have block ${at}`);
  const header = fields(response, "block header");
  // Votes prove that a header is final, but not that it is the requested one.
  if (at !== "latest" && quantity(header.number, "block number") !== at) {
    throw new Error(`the endpoint returned another block instead of block ${at}`);
  }
  return header;
}

export function shownAt(endpoint: Endpoint, number: bigint, signal: AbortSignal): Promise<Shown> {
  return Promise.all([headerOf(endpoint, number, signal), headerOf(endpoint, number + 2n, signal)]);
}

/** Proves that a header is final, using the votes in later headers from the same endpoint. */
export async function provenBy(
  endpoint: Endpoint,
  shown: Shown,
  signal: AbortSignal,
  prove: BscFinality["prove"],
): Promise<VerifiedHeader> {
  let newest = shown[1];
  const later = async (number: number): Promise<RpcHeader> => {
    newest = await headerOf(endpoint, BigInt(number), signal);
    return newest;
  };
  try {
    return verifyHeader({ ...shown[0], hash: await byLaterVotes(shown, later, prove) });
  } catch (error) {
    throw unproven(endpoint, error, newest);
  }
}

/**
 * Converts a failed finality proof into a retriable error. It also counts as a failure of the endpoint, unless the
 * votes or the validator set are merely not available yet.
 * @param header The newest header of the proof. If a hash does not match, its unknown fields are reported.
 */
export function unproven(endpoint: Endpoint, error: unknown, header: RpcHeader): unknown {
  if (!(error instanceof FinalityError)) return error;
  const advice = error.code === "BLOCK_HASH_MISMATCH" ? updateAdvice(header) : "";
  if (!lacksVotes(error)) endpoint.failed(error.message + advice);
  return new RelayerError(advice === "" ? "FINALITY_UNPROVEN" : "HEADER_HASH_MISMATCH", error.message + advice, {
    retriable: true,
    alert: error.code !== "SET_UNKNOWN",
    context: { reason: error.code },
    cause: error,
  });
}

/** Returns true if a proof failed only because the headers have no finalizing votes from a known validator set. */
export const lacksVotes = (error: unknown): boolean =>
  provesNothing(error) || (error instanceof FinalityError && error.code === "SET_UNKNOWN");
