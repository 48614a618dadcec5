import { loadingParts } from "../ui/Lazy";
import { nextPaint } from "../ui/nextPaint";
import { queries } from "./queries";

/** The longest time for which an unresponsive server can delay the outcome of an action. */
const MAX_WAIT_MS = 10_000;
/** Loaded code or data starts its next request in an effect, which runs only after it has been painted. */
const QUIET_PAINTS = 3;

const isLoading = (): boolean =>
  loadingParts.size > 0 ||
  queries.isFetching({ predicate: ({ state }) => state.isInvalidated || state.data === undefined }) > 0;

/** Resolves once the page has loaded and painted all code and data that is missing or was invalidated. */
export async function settlePage(): Promise<void> {
  const deadline = performance.now() + MAX_WAIT_MS;
  let quietPaints = 0;
  while (quietPaints < QUIET_PAINTS && performance.now() < deadline) {
    await nextPaint();
    quietPaints = isLoading() ? 0 : quietPaints + 1;
  }
}
