import { hexlify } from "ethers";
import { notFound } from "../../runtime/http/httpError";
import { readForRequest, type SponsorDeps } from "./sponsorDeps";

/** Returns a leaf of the follower in hex, for a player whose sequencer and index differ. Throws UNKNOWN, BUSY. */
export async function postedLeaf(deps: SponsorDeps, index: number, signal: AbortSignal): Promise<string> {
  const bytes = await readForRequest(deps, ({ replica }) => replica.ledger.bytes(index), signal);
  if (bytes === undefined) throw notFound("UNKNOWN", `leaf ${index} is empty in the latest posted state`);
  return hexlify(bytes);
}
