import { signal } from "@preact/signals";
import { PUSH_PATH, subscriptionMessage, type PushInfo, type PushTarget } from "../../../protocol/api/push";
import type { PlayerAccount } from "../../../sdk/site/playerAccount";
import { ServerError, ask } from "../../../sdk/site/server";
import { server } from "../chain/networkState";
import { t } from "../ui/language";
import { UserFacingError } from "../ui/userFacingError";

/** False if the browser has no Web Push. Safari on iOS has it only in an app that was added to the Home Screen. */
export const canNotify = "PushManager" in globalThis && "serviceWorker" in navigator;

/** True if this browser has a push subscription. It is valid after `currentSubscription` has resolved once. */
export const isSubscribed = signal(false);

export async function currentSubscription(): Promise<PushSubscription | undefined> {
  const registration = canNotify ? await navigator.serviceWorker.getRegistration() : undefined;
  const subscription = (await registration?.pushManager.getSubscription()) ?? undefined;
  isSubscribed.value = subscription !== undefined;
  return subscription;
}

const base64url = (bytes: ArrayBuffer | null): string =>
  btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0))))
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");

/** Whoever signs a subscription: a player with a session key, or the owner with `NO_ACCOUNT`. */
export interface Subscriber {
  readonly account: { readonly index: number };
  signText(text: string): Promise<string>;
}

/** Subscribes this browser, or renews its subscription. The browser must already have the permission. */
async function subscribe(player: Subscriber): Promise<void> {
  const { publicKey, expiresAt } = await ask<PushInfo>(server, PUSH_PATH);
  const earlier = await currentSubscription();
  // The site's key changes if its database is replaced, and a browser has only one subscription per site.
  if (earlier && base64url(earlier.options.applicationServerKey) !== publicKey) await earlier.unsubscribe();
  const { pushManager } = await navigator.serviceWorker.ready;
  const made = await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: publicKey });
  const keys = { p256dh: base64url(made.getKey("p256dh")), auth: base64url(made.getKey("auth")) };
  const subscription: PushTarget = { endpoint: made.endpoint, keys };
  const request = { subscription, account: player.account.index, expiresAt };
  const signature = await player.signText(subscriptionMessage(publicKey, request));
  await ask(server, `${PUSH_PATH}/subscribe`, { ...request, signature });
  isSubscribed.value = true;
}

/**
 * Asks for the browser's permission, and subscribes to the player's turns, invitations and deadlines. Call it directly from
 * a click, because browsers show the prompt only then.
 * @param tables Leaf indexes of the tables at which the player already sits.
 */
export async function turnOnNotifications(player: () => Promise<Subscriber>, tables: readonly number[]): Promise<void> {
  if ((await Notification.requestPermission()) !== "granted") {
    const advice = t("Notifications are blocked. Allow them in your browser’s settings for this site, and try again.");
    throw new UserFacingError("NOTIFICATIONS_BLOCKED", advice);
  }
  try {
    await subscribe(await player());
  } catch (cause) {
    await turnOffNotifications();
    if (cause instanceof ServerError && cause.code === "PUSH_HOST_UNLISTED") {
      const advice = t("This site cannot send notifications to this browser yet. Use another browser.");
      throw new UserFacingError("NOTIFICATIONS_UNAVAILABLE", advice, { cause });
    }
    if (!(cause instanceof DOMException)) throw cause;
    const advice = t("Your browser’s notification service cannot be reached. Try again later, or use another browser.");
    throw new UserFacingError("NOTIFICATIONS_UNAVAILABLE", advice, { cause });
  }
  await Promise.all(tables.map(watchTable));
}

const watchTable = (index: number): Promise<unknown> => ask(server, `${PUSH_PATH}/tables`, { index });

/** Ends this browser's subscription. If the site cannot be told, it finds out when it sends the next message. */
export async function turnOffNotifications(): Promise<void> {
  const subscription = await currentSubscription();
  if (subscription === undefined) return;
  await subscription.unsubscribe();
  isSubscribed.value = false;
  await ask(server, `${PUSH_PATH}/unsubscribe`, { endpoint: subscription.endpoint }).catch(() => undefined);
}

/**
 * Renews this browser's subscription if it has one, and asks the site to watch a table, because the player may have
 * subscribed on another device. It never rejects, because a game does not depend on notifications.
 */
export async function notifyOfTurns(player: PlayerAccount, table: number): Promise<void> {
  await currentSubscription()
    .then((subscription) => subscription && subscribe(player))
    .catch(() => undefined);
  await watchTable(table).catch(() => undefined);
}
