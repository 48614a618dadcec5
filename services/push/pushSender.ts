import { hash } from "node:crypto";
import { generateRequestDetails } from "web-push";
import { NO_ACCOUNT, type PushMessage, type PushTarget } from "../../protocol/api/push";
import { within } from "../../runtime/async/abort";
import { EndpointRedactor } from "../../runtime/chain/endpoints/endpointRedactor";
import { describeError } from "../../runtime/errors";
import { publicRequest, type HttpResponse, type Upload } from "../../runtime/http/httpRequest";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import type { ClaimDelay } from "./claimDelay";
import { findPushHost } from "./pushEndpoint";
import type { PushMetrics } from "./pushMetrics";
import type { PushStore, Subscriber } from "./pushStore";

const TIMEOUT_MS = 10_000;
/** Statuses with which a push service reports that a subscription has ended (RFC 8030, section 7.3). */
const GONE = [404, 410];
/** Time for which a sent notification is remembered. It exceeds the life of a turn and of an invitation. */
const REMEMBER_SECONDS = 2 * 86_400;
/** The same for a deadline. It exceeds the time for which the indexer lists one. */
const REMEMBER_DEADLINE_SECONDS = 60 * 86_400;
/** The longest time for which push services keep a message. */
const MAX_TTL_SECONDS = 28 * 86_400;
/** Maximum length of a topic (RFC 8030, section 5.4). */
const TOPIC_LENGTH = 32;
/** Number of characters after which the body of a rejection is no longer read. */
const MAX_BODY_LENGTH = 4_096;
/** Matches anything as long as a key or a token, because a push service may repeat the request's credentials. */
const TOKEN = /[\w%+/=-]{32,}/g;

export interface Notification {
  /** Identifies the occasion. Each occasion is sent at most once, however many processes report it. */
  readonly occasion: string;
  readonly owner: string;
  /** For a turn, the leaf index of the seat's account. Only the subscriptions for that account are notified. */
  readonly account?: number;
  readonly message: PushMessage;
  /** Time for which a push service should keep the message while the device is offline. */
  readonly seconds: number;
  /** Set if money depends on the message. If no device's push service takes it, it can be reported and sent again. */
  readonly isDeadline?: true;
}

/** The parts of a layer 2 account that authorize a subscription. */
export interface Holder {
  readonly owner: string;
  readonly keys: readonly { readonly address: string; readonly expiry: bigint; readonly gameId: bigint }[];
}

export interface SenderDeps {
  readonly store: PushStore;
  readonly api: { account(index: number): Promise<Holder | undefined> };
  /** The URL at which push services can contact the site's operator. */
  readonly subject: string;
  /** The `push.hosts` setting. */
  readonly hosts: readonly string[];
  readonly metrics: PushMetrics;
  readonly claimDelay: ClaimDelay;
  readonly clock: Pick<Clock, "now">;
  readonly log: Log;
  readonly request?: ((url: URL, signal: AbortSignal, upload: Upload) => Promise<HttpResponse>) | undefined;
}

/**
 * Encrypts a message (RFC 8291) and sends it to each of an owner's devices. Delivery is not guaranteed. A failure is
 * logged and counted. It is retried only for a deadline, because nothing in a game depends on a notification.
 */
export async function sendNotification(
  deps: SenderDeps,
  notification: Notification,
  signal: AbortSignal,
): Promise<void> {
  const { store, api, claimDelay, clock, log } = deps;
  const subscriptions = await store.subscriptionsOf(notification.owner, notification.account);
  if (subscriptions.length === 0) return;
  await claimDelay.wait(signal);
  const rememberSeconds = notification.isDeadline ? REMEMBER_DEADLINE_SECONDS : REMEMBER_SECONDS;
  const forgetAt = Math.floor(clock.now() / 1_000) + rememberSeconds;
  if (signal.aborted || !(await store.claim(notification.occasion, forgetAt))) return;
  const holders = new Map<number, Promise<Holder | undefined>>();
  const sending = subscriptions.map(async (subscription) => {
    const { account, target } = subscription;
    // An endpoint is a secret, so only its host is logged.
    const host = URL.parse(target.endpoint)?.host;
    try {
      if (account !== NO_ACCOUNT) {
        const holder = await holders.getOrInsertComputed(account, () => api.account(account));
        // The subscription is not deleted, because the browser may just have renewed it with a new key.
        if (!isStillAuthorized(subscription, holder)) return false;
      }
      return await deliver(deps, target, notification, signal);
    } catch (error) {
      claimDelay.record(false);
      log.warn({ host, reason: describeError(error) }, "failed to send a notification");
      return false;
    }
  });
  const outcomes = await Promise.all(sending);
  if (notification.isDeadline && !outcomes.includes(true)) await store.release(notification.occasion);
}

/** Returns true if the account still has the subscriber's owner and key. An expired key stays in its slot, so it counts. */
function isStillAuthorized({ owner, signer }: Subscriber, holder: Holder | undefined): boolean {
  if (holder === undefined || holder.owner !== owner) return false;
  return holder.keys.some(({ address, gameId }) => address === signer && gameId === 0n);
}

/** Returns true if the push service has taken the message. */
async function deliver(
  deps: SenderDeps,
  target: PushTarget,
  notification: Notification,
  signal: AbortSignal,
): Promise<boolean> {
  const { store, hosts, metrics, claimDelay, log } = deps;
  const entry = findPushHost(hosts, target.endpoint);
  if (entry === undefined) {
    metrics.reportUnlisted(target.endpoint, log);
    await store.unsubscribe(target.endpoint);
    return false;
  }
  const { status, reason } = await post(deps, target, notification, signal).catch((error: unknown) => {
    metrics.count(entry, "failed");
    throw error;
  });
  claimDelay.record(true);
  if (status < 300) metrics.count(entry, "sent");
  else if (GONE.includes(status)) {
    metrics.count(entry, "gone");
    await store.unsubscribe(target.endpoint);
  } else {
    metrics.count(entry, "failed");
    log.warn({ host: new URL(target.endpoint).host, status, reason }, "a push service rejected a notification");
  }
  return status < 300;
}

async function post(
  { store, subject, request = publicRequest }: SenderDeps,
  target: PushTarget,
  { message, seconds }: Notification,
  signal: AbortSignal,
): Promise<{ readonly status: number; readonly reason: string }> {
  const payload = JSON.stringify(message);
  // A later message with the same topic replaces one that is still waiting for the device. The topic is not encrypted.
  const topic = hash("sha256", target.keys.auth + payload, "base64url").slice(0, TOPIC_LENGTH);
  const lifetime = Math.min(seconds, MAX_TTL_SECONDS);
  const options = { TTL: lifetime, urgency: "high", topic, vapidDetails: { subject, ...store.keys } } as const;
  // The library's own sender is not used, because it connects to any address and buffers responses of any size.
  const upload = generateRequestDetails(target, payload, options);
  return within(TIMEOUT_MS, signal, async (timed) => {
    const response = await request(new URL(target.endpoint), timed, upload);
    const reason = response.status < 300 ? "" : await reasonOf(response, target.endpoint);
    response.body.destroy();
    return { status: response.status, reason };
  });
}

/** Returns the start of a rejection's reason in one line, without the endpoint or any credentials. */
async function reasonOf({ headers, body }: HttpResponse, endpoint: string): Promise<string> {
  // Microsoft's service gives its reason in a header.
  let text = `${headers?.["x-wns-error-description"] ?? ""} `;
  try {
    for await (const chunk of body) {
      text += `${chunk}`;
      if (text.length > MAX_BODY_LENGTH) break;
    }
  } catch {
    // The status still counts if the body breaks off.
  }
  const redactor = new EndpointRedactor(endpoint);
  return redactor.first(redactor.whole(text).replace(TOKEN, "…"));
}
