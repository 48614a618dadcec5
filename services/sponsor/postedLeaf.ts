import { hexlify } from "ethers";
import { notFound } from "../../runtime/http/httpError";
import { readForRequest, type SponsorDeps } from "./sponsorDeps";

/**
 * Returns a leaf of the latest posted state in hex, as computed by the sponsor's own follower. A player's client uses
 * it when the sequencer and the indexer disagree.
 * @throws UNKNOWN if the leaf is empty.
 * @throws BUSY if the follower has not synced yet.
 */
export async function postedLeaf(deps: SponsorDeps, index: number, signal: AbortSignal): Promise<string> {
  const bytes = await readForRequest(deps, ({ replica }) => replica.ledger.bytes(index), signal);
  if (bytes === undefined) throw notFound("UNKNOWN", `leaf ${index} is empty in the latest posted state`);
  return hexlify(bytes);
}
