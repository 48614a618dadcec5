import { ECDH } from "node:crypto";
import { hashMessage } from "ethers";
import type { FastifyInstance, FastifyRequest } from "fastify";
import * as z from "zod";
import { NO_ACCOUNT, PUSH_PATH, subscriptionMessage, type PushInfo } from "../../protocol/api/push";
import { clientOf, type Client } from "../../runtime/http/client";
import { ClientRateLimit } from "../../runtime/http/clientLimits";
import { HttpError, parseRequest } from "../../runtime/http/httpError";
import type { Clock } from "../../runtime/ports";
import { nodeSignatures } from "../../sdk/keys/nativeSignatures";
import type { SequencerApi } from "../../sdk/layer2/sequencerApi";
import type { DeadlineWatcher } from "./deadlineWatcher";
import { findPushHost, parseEndpoint } from "./pushEndpoint";
import type { Holder, SenderDeps } from "./pushSender";
import type { Subscriber } from "./pushStore";
import type { TurnWatcher } from "./turnWatcher";

const SIGNATURES = nodeSignatures();
/** Time for which the signature of a subscription request is valid. */
const SIGNATURE_SECONDS = 300;
const RATE = { perSecond: 0.2, burst: 20, clientsPerAddress: 30 } as const;
const BODY = { bodyLimit: 4_096 };

function isPublicKey(text: string): boolean {
  try {
    return ECDH.convertKey(text, "prime256v1", "base64url", "base64url", "uncompressed") === text;
  } catch {
    return false;
  }
}

const leaf = z
  .int()
  .min(1)
  .max(2 ** 32 - 1);
const endpoint = z.string().refine(parseEndpoint, "expected an HTTPS URL of a domain, without a port or a user");
const subscriptionRequest = z.object({
  subscription: z.object({
    endpoint,
    keys: z.object({
      p256dh: z.string().refine(isPublicKey, "expected an uncompressed P-256 public key in base64url"),
      auth: z.string().regex(/^[\w-]{22}$/, "expected 16 bytes in base64url"),
    }),
  }),
  account: z.union([leaf, z.literal(NO_ACCOUNT)]),
  expiresAt: z.int(),
  signature: z.string().regex(/^0x[0-9a-f]{128}$/, "expected 64 bytes in hex"),
});

interface RouteDeps extends Pick<SenderDeps, "store" | "hosts" | "metrics" | "log"> {
  readonly turns: Pick<TurnWatcher, "watch">;
  readonly deadlines: Pick<DeadlineWatcher, "concerns">;
  readonly clock: Pick<Clock, "now" | "monotonic">;
  /** Returns a sequencer client whose requests count against the limits of `client`. */
  apiFor(client: Client): Pick<SequencerApi, "session"> & { account(index: number): Promise<Holder | undefined> };
}

/** Adds the routes under `PUSH_PATH`. They are specified in `docs/specification/services/push.md`. */
export function addPushRoutes(app: FastifyInstance, deps: RouteDeps): void {
  const { store, hosts, metrics, log, turns, deadlines, clock, apiFor } = deps;
  const rate = new ClientRateLimit(RATE, clock);
  const now = (): number => Math.floor(clock.now() / 1_000);
  function admit(request: FastifyRequest): Client {
    const client = clientOf(request);
    if (rate.allows(client)) return client;
    throw new HttpError(429, "RATE_LIMITED", "Too many requests. Try again in a minute.");
  }
  async function subscriberOf(signer: string | undefined, account: number, client: Client): Promise<Subscriber> {
    if (account === NO_ACCOUNT) {
      // Addresses are free, so only those that have paid gas or been given a savings account may take up room.
      if (signer !== undefined && (await deadlines.concerns(signer))) return { owner: signer, account, signer };
      throw new HttpError(400, "FORGED", "The signer has no savings account, and has not joined a cover club.");
    }
    const holder = await apiFor(client).account(account);
    // A key that is limited to one game belongs to that game, which must not follow the player's other tables.
    const key = holder?.keys.find(
      ({ address, expiry, gameId }) => address === signer && expiry > now() && gameId === 0n,
    );
    if (holder === undefined || key === undefined) {
      throw new HttpError(400, "FORGED", "The signer is not one of this account's session keys for all games.");
    }
    return { owner: holder.owner, account, signer: key.address };
  }
  const { publicKey } = store.keys;

  app.get(PUSH_PATH, async (): Promise<PushInfo> => ({ publicKey, expiresAt: now() + SIGNATURE_SECONDS }));

  app.post(`${PUSH_PATH}/subscribe`, BODY, async (request) => {
    const client = admit(request);
    const given = parseRequest(subscriptionRequest, request.body);
    // The upper bound allows for clocks that differ between the machines of a site.
    if (given.expiresAt <= now() || given.expiresAt > now() + 2 * SIGNATURE_SECONDS) {
      throw new HttpError(400, "EXPIRED", `Sign the request again, with the expiresAt from GET ${PUSH_PATH}.`);
    }
    const signer = SIGNATURES.recover(hashMessage(subscriptionMessage(publicKey, given)), given.signature);
    const subscriber = await subscriberOf(signer, given.account, client);
    // This check comes last, so that only players can write to the log and raise the alert.
    if (findPushHost(hosts, given.subscription.endpoint) === undefined) {
      metrics.reportUnlisted(given.subscription.endpoint, log);
      const { host } = new URL(given.subscription.endpoint);
      const message = `This site does not send notifications to ${host}. Its operator can add that host to push.hosts.`;
      throw new HttpError(400, "PUSH_HOST_UNLISTED", message);
    }
    await store.subscribe(subscriber, given.subscription, now());
    return {};
  });

  // Only the browser and the site know an endpoint, so knowing it is the authorization.
  app.post(`${PUSH_PATH}/unsubscribe`, BODY, async (request) => {
    admit(request);
    await store.unsubscribe(parseRequest(z.object({ endpoint }), request.body).endpoint);
    return {};
  });

  app.post(`${PUSH_PATH}/tables`, async (request) => {
    const client = admit(request);
    const { index } = parseRequest(z.object({ index: leaf }), request.body);
    await turns.watch(await apiFor(client).session(index));
    return {};
  });
}
