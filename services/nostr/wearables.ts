import type { FastifyInstance } from "fastify";
import { LRUCache } from "lru-cache";
import * as z from "zod";
import { NOSTR_PATH } from "../../protocol/nostr/nostr";
import { joinRead } from "../../runtime/chain/readCache";
import { clientOf, type Client } from "../../runtime/http/client";
import { FairRate } from "../../runtime/http/fairShare";
import { HttpError, isRateLimited, parseRequest, rpcUnavailable } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";
import type { Holdings } from "./holdings";

const CACHE_OPTIONS = { max: 5_000, ttl: 60_000 } as const;
/**
 * Time for which a negative or failed lookup is cached. It is short because the account may be about to buy the item.
 */
const REJECTION_CACHE_MS = 3_000;
/** Limit on uncached lookups for all clients together, as a rate per second and a burst in seconds. */
const LOOKUPS = [5, 60] as const;
const MAX_URI_LENGTH = 512;

const params = z.strictObject({
  account: z.string().regex(/^0x[0-9a-fA-F]{40}$/, "expected an address"),
  item: z.string().regex(/^[1-9]\d{0,76}$/, "expected an item ID in decimal digits"),
});

/**
 * Registers `GET /nostr/wearables/:account/:item`. It responds with `{ uri }`, the item's metadata URI, which is null
 * unless the account owns the item.
 */
export function addWearables(app: FastifyInstance, holdings: Holdings, clock: Clock): void {
  const uris = new LRUCache<string, Promise<string | null>>(CACHE_OPTIONS);
  const lookups = new FairRate(...LOOKUPS, clock);
  const lookUp = async (account: string, item: bigint, client: Client): Promise<string | null> => {
    const uri = (await holdings.holds(account, item, client)) ? await holdings.uriOf(item, client) : null;
    return uri !== null && uri.length <= MAX_URI_LENGTH ? uri : null;
  };
  app.get(`${NOSTR_PATH}/wearables/:account/:item`, async (request, reply) => {
    reply.header("access-control-allow-origin", "*");
    const { account, item } = parseRequest(params, request.params);
    const claim = `${account.toLowerCase()} ${item}`;
    const known = uris.get(claim);
    const read = (): Promise<string | null> => {
      if (lookups.allows(clientOf(request))) return lookUp(account, BigInt(item), clientOf(request));
      throw new HttpError(429, "RATE_LIMITED", "Too many requests for new wearables. Try again later.");
    };
    const asked = known === undefined ? read() : joinRead(known, read);
    if (known === undefined) uris.set(claim, asked);
    const uri = await asked.catch((error: unknown) => {
      if (isRateLimited(error) && uris.peek(claim) === asked) uris.delete(claim);
      return undefined;
    });
    if (uris.peek(claim) === asked && typeof uri !== "string") uris.set(claim, asked, { ttl: REJECTION_CACHE_MS });
    if (uri === undefined) throw rpcUnavailable();
    return { uri };
  });
}
