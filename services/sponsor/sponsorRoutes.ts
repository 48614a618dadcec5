import type { FastifyInstance, FastifyRequest } from "fastify";
import * as z from "zod";
import type { FastWithdrawalLimit } from "../../protocol/api/siteNetwork";
import { clientIp, subscriberOf } from "../../runtime/http/clientIp";
import { closingSignal } from "../../runtime/http/closingSignal";
import { parseRequest, rateLimited } from "../../runtime/http/httpError";
import { RateLimit } from "../../runtime/http/rateLimit";
import { address } from "../../runtime/json";
import type { Clock } from "../../runtime/ports";
import type { Exits } from "./exits";
import type { Forces } from "./forces";
import type { FreeNames } from "./freeNames";
import type { Onboarding } from "./onboarding";
import type { Quests } from "./quests";
import { nameLabel } from "./sponsorConfig";

/** Rate limit per IP address, as requests per second and burst size. */
const RATE = [5, 50] as const;
/**
 * Leaf reads have a separate rate limit. Reading a table takes several of them, and must not use up the limit that the
 * player needs to force a move.
 */
const LEAF_RATE = [20, 100] as const;
const MAX_BODY_BYTES = 2_048;

const onboardingBody = z.strictObject({ address });
const claimBody = z.strictObject({ leaf: z.int().positive().max(0xffff_ffff) });
const leafParams = z.object({ leaf: z.coerce.number().pipe(claimBody.shape.leaf) });
const questBody = claimBody.extend({ quest: z.int().positive(), seat: z.int().min(0).max(15) });
/** Body of a force request. The signed transaction may be at most `Rollup.MAX_FORCED_BYTES` long. */
const forceBody = z.strictObject({ signed: z.string().regex(/^0x([0-9a-f]{2}){1,512}$/, "expected lowercase hex") });
/**
 * Body of a name request. The consent signature is required, because without it the contract would give the name to an
 * address that never asked for it.
 */
const nameBody = onboardingBody.extend({
  label: nameLabel,
  deadline: z.int().positive(),
  consent: z.string().regex(/^0x([0-9a-fA-F]{2}){1,900}$/, "expected a signature in hex"),
});

export interface Duties {
  readonly onboarding: Onboarding;
  readonly exits: Exits;
  readonly forces: Forces;
  readonly quests: Quests;
  readonly names: FreeNames;
  readonly leaf: (index: number, signal: AbortSignal) => Promise<string>;
}

/** Registers the sponsor's routes. See docs/specification/services/sponsor.md#http-api. */
export function sponsorRoutes(
  app: FastifyInstance,
  { onboarding, exits, forces, quests, names, leaf }: Duties,
  clock: Clock,
): void {
  const rate = new RateLimit(...RATE, clock);
  const leafRate = new RateLimit(...LEAF_RATE, clock);
  const closing = closingSignal(app);
  const clientOf = ({ ip }: FastifyRequest): string => {
    const client = clientIp(ip);
    if (rate.allows(client)) return subscriberOf(client);
    throw rateLimited();
  };
  app.post("/sponsor/fund", async (request) => {
    const given = await onboarding.welcome(parseRequest(onboardingBody, request.body).address, clientOf(request));
    return { given: given.toString() };
  });
  app.get("/sponsor/fast-withdrawals", async (request): Promise<FastWithdrawalLimit> => {
    clientOf(request);
    return { max: `${await exits.max(closing)}` };
  });
  app.post("/sponsor/claims", async (request) => {
    await exits.request(parseRequest(claimBody, request.body).leaf, clientOf(request), closing);
    return {};
  });
  app.post("/sponsor/forces", { bodyLimit: MAX_BODY_BYTES }, async (request) => {
    await forces.request(parseRequest(forceBody, request.body).signed, clientOf(request), closing);
    return {};
  });
  app.get("/sponsor/leaves/:leaf", async ({ ip, params }) => {
    if (!leafRate.allows(clientIp(ip))) throw rateLimited();
    return { bytes: await leaf(parseRequest(leafParams, params).leaf, closing) };
  });
  app.post("/sponsor/quests", async (request) => {
    const { quest, leaf, seat } = parseRequest(questBody, request.body);
    await quests.request(BigInt(quest), leaf, seat, clientOf(request), closing);
    return {};
  });
  app.get("/sponsor/names", async (request) => {
    clientOf(request);
    return names.offer(closing);
  });
  app.post("/sponsor/names", { bodyLimit: MAX_BODY_BYTES }, async (request) => {
    await names.request(parseRequest(nameBody, request.body), clientOf(request), closing);
    return {};
  });
  app.get("/sponsor/quests/:address", async (request) => {
    clientOf(request);
    return quests.progress(parseRequest(onboardingBody, request.params).address.toLowerCase());
  });
}
