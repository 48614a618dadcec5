import { loadingParts } from "../ui/Lazy";
import { nextPaint } from "../ui/nextPaint";
import { currentSite } from "./currentSite";
import { queries, readAgain } from "./queries";
import { untilIndexed } from "./untilIndexed";

/** The longest time for which an unresponsive server can delay the outcome of an action. */
const MAX_WAIT_MS = 10_000;
/** The part of that time which the indexer may use. The rest is left for the page to load and paint. */
const MAX_INDEXER_WAIT_MS = 8_000;
/** Loaded code or data starts its next request in an effect, which runs only after it has been painted. */
const QUIET_PAINTS = 3;

const isLoading = (): boolean =>
  loadingParts.size > 0 ||
  queries.isFetching({ predicate: ({ state }) => state.isInvalidated || state.data === undefined }) > 0;

/**
 * Resolves once the page has loaded and painted all code and data that is missing or was invalidated, including what
 * the indexer derives from the user's latest transaction.
 */
export async function settlePage(): Promise<void> {
  const signal = AbortSignal.timeout(MAX_WAIT_MS);
  const site = currentSite.value;
  if (site && (await untilIndexed(site, AbortSignal.timeout(MAX_INDEXER_WAIT_MS)))) void readAgain();
  let quietPaints = 0;
  while (quietPaints < QUIET_PAINTS && !signal.aborted) {
    await nextPaint();
    quietPaints = isLoading() ? 0 : quietPaints + 1;
  }
}
