import type { FastifyInstance, FastifyRequest } from "fastify";
import * as z from "zod";
import type { FastWithdrawalLimit } from "../../protocol/api/siteNetwork";
import { ReadCache } from "../../runtime/chain/readCache";
import { clientOf, type Client } from "../../runtime/http/client";
import { ClientRateLimit } from "../../runtime/http/clientLimits";
import { closingSignal } from "../../runtime/http/closingSignal";
import { parseRequest, rateLimited, tokenRequired } from "../../runtime/http/httpError";
import { address } from "../../runtime/json";
import type { Clock } from "../../runtime/ports";
import type { Withdrawals } from "./withdrawals";
import type { Forces } from "./forces";
import type { FreeNames } from "./freeNames";
import type { Onboarding } from "./onboarding";
import type { Quests } from "./quests";
import { nameLabel } from "./sponsorConfig";

/**
 * The limit on requests that make the sponsor query the sequencer, which counts all of those queries as one client's.
 */
const SEQUENCER_RATES = { perSecond: 1, burst: 40, clientsPerAddress: 10 };
/** Time for which the largest fast withdrawal is cached, because computing it interrupts the follower. */
const MAX_WITHDRAWAL_MS = 1_000;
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
  readonly exits: Withdrawals;
  readonly forces: Forces;
  readonly quests: Quests;
  readonly names: FreeNames;
  readonly leaf: (index: number, signal: AbortSignal) => Promise<string>;
}

/** Returns the sender of a request. Throws TOKEN_REQUIRED if it has no client token. */
function clientWithToken(request: FastifyRequest): Client {
  const client = clientOf(request);
  if (client.token === undefined) throw tokenRequired();
  return client;
}

/** Registers the sponsor's routes. See docs/specification/services/sponsor.md#http-api. */
export function sponsorRoutes(
  app: FastifyInstance,
  { onboarding, exits, forces, quests, names, leaf }: Duties,
  clock: Clock,
): void {
  const sequencerRate = new ClientRateLimit(SEQUENCER_RATES, clock);
  const maxWithdrawal = new ReadCache<bigint>(MAX_WITHDRAWAL_MS, clock);
  const closing = closingSignal(app);
  const limitedClient = (request: FastifyRequest): Client => {
    const client = clientWithToken(request);
    if (sequencerRate.allows(client)) return client;
    throw rateLimited();
  };
  app.post("/sponsor/accounts", async (request) => {
    await onboarding.open(parseRequest(onboardingBody, request.body).address, limitedClient(request));
    return {};
  });
  app.post("/sponsor/fund", async (request) => {
    const given = await onboarding.fund(parseRequest(onboardingBody, request.body).address, limitedClient(request));
    return { given: given.toString() };
  });
  app.get("/sponsor/fast-withdrawals", async (): Promise<FastWithdrawalLimit> => {
    return { max: `${await maxWithdrawal.get("", () => exits.max(closing))}` };
  });
  app.post("/sponsor/claims", async (request) => {
    await exits.request(parseRequest(claimBody, request.body).leaf, closing);
    return {};
  });
  app.post("/sponsor/forces", { bodyLimit: MAX_BODY_BYTES }, async (request) => {
    await forces.request(parseRequest(forceBody, request.body).signed, closing);
    return {};
  });
  app.get("/sponsor/leaves/:leaf", async ({ params }) => {
    return { bytes: await leaf(parseRequest(leafParams, params).leaf, closing) };
  });
  app.post("/sponsor/quests", async (request) => {
    const { quest, leaf, seat } = parseRequest(questBody, request.body);
    await quests.request(BigInt(quest), leaf, seat, limitedClient(request), closing);
    return {};
  });
  app.get("/sponsor/names", async () => names.offer(closing));
  app.post("/sponsor/names", { bodyLimit: MAX_BODY_BYTES }, async (request) => {
    await names.request(parseRequest(nameBody, request.body), clientWithToken(request), closing);
    return {};
  });
  app.get("/sponsor/quests/:address", async ({ params }) => {
    return quests.progress(parseRequest(onboardingBody, params).address.toLowerCase());
  });
}
