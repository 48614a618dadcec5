import type { ChainReader, LogPage } from "../../../runtime/ports";
import { LANE_TOPICS } from "../gatewayLogs";

/** Identifies a request for a page of logs by its block range and attempt number. */
interface Place {
  readonly from: bigint;
  readonly to: bigint;
  readonly attempt: number;
}

/**
 * Logs of one gateway, shared by all lanes that start there. The latest page is cached, so that lanes at the same
 * position read the chain only once.
 */
export class SharedLogs {
  private latest: { readonly place: Place; readonly page: Promise<LogPage>; to?: bigint } | undefined;

  constructor(
    private readonly gateway: string,
    private readonly reader: Pick<ChainReader, "logs">,
  ) {}

  /**
   * Returns a page of logs, like `ChainReader.logs`. Lanes that wait for the same page share one request, so they all
   * receive its error if it fails.
   */
  async page(place: Place, signal: AbortSignal): Promise<LogPage> {
    const { from, to } = place;
    const latest = this.latest;
    if (latest === undefined || !holds(latest, place)) return this.read(place, signal);
    const page = await latest.page;
    if (page.to <= to && latest.place.from === from) return page;
    const end = page.to < to ? page.to : to;
    return { logs: page.logs.filter(({ blockNumber }) => blockNumber >= from && blockNumber <= end), to: end };
  }

  private async read(place: Place, signal: AbortSignal): Promise<LogPage> {
    const page = this.reader.logs({ address: this.gateway, topics: LANE_TOPICS, ...place }, signal);
    const latest: NonNullable<typeof this.latest> = { place, page };
    this.latest = latest;
    try {
      latest.to = (await page).to;
      return await page;
    } catch (error) {
      if (this.latest === latest) this.latest = undefined;
      throw error;
    }
  }
}

/**
 * Returns true if the cached page can serve a request, because it contains the request's first block. A page that is
 * still loading must start at exactly that block.
 */
function holds({ place, to }: { readonly place: Place; readonly to?: bigint }, { from, attempt }: Place): boolean {
  if (place.attempt !== attempt) return false;
  return to === undefined ? place.from === from : place.from <= from && from <= to;
}
