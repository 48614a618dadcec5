import type { Deadline } from "./deadlines";

/** Path prefix of a site's Web Push API. */
export const PUSH_PATH = "/push";
/** The `account` of a subscription that the owner's own key has signed, because the owner has no session key. */
export const NO_ACCOUNT = 0;

/** The response to `GET /push`. */
export interface PushInfo {
  /** The site's VAPID public key (RFC 8292), in base64url. */
  readonly publicKey: string;
  /** The `expiresAt` that a subscription request should carry now, in Unix seconds. */
  readonly expiresAt: number;
}

/** A browser's push subscription, in the format of `PushSubscription.toJSON()`. The keys are in base64url. */
export interface PushTarget {
  readonly endpoint: string;
  readonly keys: { readonly p256dh: string; readonly auth: string };
}

/** The body of `POST /push/subscribe`. */
export interface SubscriptionRequest {
  readonly subscription: PushTarget;
  /** Leaf index of the layer 2 account whose owner subscribes, or {@link NO_ACCOUNT}. */
  readonly account: number;
  /** Time after which the signature is no longer accepted, in Unix seconds. */
  readonly expiresAt: number;
  /** An EIP-191 signature of {@link subscriptionMessage} by a session key or the owner, in EIP-2098 form. */
  readonly signature: string;
}

/** Returns the text that authorizes a subscription. The public key restricts it to one site. */
export const subscriptionMessage = (
  publicKey: string,
  { subscription: { endpoint, keys }, account, expiresAt }: Omit<SubscriptionRequest, "signature">,
): string =>
  `Send me notifications: ${JSON.stringify([publicKey, account, endpoint, keys.p256dh, keys.auth, expiresAt])}`;

/** The content of a push message. It names a page of the web app, and nothing about the people or the amounts. */
export interface PushMessage {
  readonly kind: "move" | "invitation" | Deadline["kind"];
  /** The table's name, the invitation's ID, the savings Safe's address or the club's ID. */
  readonly id: string;
  /** Set if the turn has extra time, because the game was interrupted. */
  readonly hasExtraTime?: true;
}
