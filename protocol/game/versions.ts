import { cidIn } from "../files/cid";

/*
 * Registered rules are permanent, so each version of a game has its own ID in `GameRegistry`. A later version names the
 * first one in its metadata URI, as in `ipfs://<cid>#first=6`. Items and ratings belong to that first ID. Anyone can
 * write such a URI, so the indexer decides which of these claims count.
 */

/** The maximum number of versions of one game. */
export const MAX_VERSIONS = 100;

const FIRST = /#first=([1-9]\d{0,9})$/;

/** Returns a game's metadata URI. `firstId` is the ID of its first version, or undefined for the first version itself. */
export const gameUri = (cid: string, firstId?: number): string =>
  `ipfs://${cid}${firstId === undefined ? "" : `#first=${firstId}`}`;

/** Returns the CID of the manifest in a game's metadata URI, or undefined if the URI has another form. */
export const manifestCidIn = (uri: string): string | undefined => cidIn(uri.replace(FIRST, ""));

/** Returns the ID that a metadata URI names as the game's first version, if any. */
export const firstIdIn = (uri: string): number | undefined => Number(FIRST.exec(uri)?.[1]) || undefined;
