import { hash } from "node:crypto";

/** Maximum number of places that the players at one IP address can hold on a leaderboard. */
export const PLACES_PER_ADDRESS = 3;

/**
 * Returns a hash that identifies a run by the states that it passed through. Copies therefore have the same fingerprint
 * even if their moves are encoded differently, or if they are padded with moves that lead back to an earlier state.
 */
export function fingerprintOf(states: readonly Uint8Array[]): string {
  const hashes = states.map((state) => hash("sha256", state));
  const lastVisits = new Map(hashes.map((state, at) => [state, at]));
  const path: string[] = [];
  let resumeAt = 0;
  for (const [at, state] of hashes.entries()) {
    if (at < resumeAt) continue;
    path.push(state);
    resumeAt = 1 + (lastVisits.get(state) ?? at);
  }
  return hash("sha256", path.join(), "base64url");
}

/**
 * Returns the runs that get a place on the leaderboard: the best few of each IP address, except for those that are
 * identical to a run that already has a place.
 * @param runs A day's runs, by descending score and then by time of arrival.
 */
export function listedOf<Run extends Readonly<Record<"fingerprint" | "address", string>>>(runs: readonly Run[]): Run[] {
  const seen = new Set<string>();
  const placesByAddress = new Map<string, number>();
  return runs.filter(({ fingerprint, address }) => {
    const places = placesByAddress.get(address) ?? 0;
    if (seen.has(fingerprint) || places >= PLACES_PER_ADDRESS) return false;
    seen.add(fingerprint);
    placesByAddress.set(address, places + 1);
    return true;
  });
}
