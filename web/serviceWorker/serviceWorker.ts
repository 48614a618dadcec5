import type { PushMessage } from "../../protocol/api/push";
import { offlinePage } from "./offlinePage";
import { TEXTS } from "./texts";

/*
 * The service worker shows push notifications, and an offline page if the site cannot be reached. It never caches
 * anything, so it cannot keep a player on an old build of the web app.
 *
 * A new version takes over once the site's pages are closed. Do not call `skipWaiting`: if a page sends a request while
 * its worker is being replaced, the page's next navigation can hang in Chromium.
 */

declare const self: ServiceWorkerGlobalScope;
/** The first path segments of the web app's pages. The build supplies them. */
declare const PAGE_SEGMENTS: readonly string[];

/** A service worker cannot read the app's settings, so the app puts the language in the script's URL. */
const language = location.search === "?zh-Hans" ? "zh-Hans" : "en";

const PAGES: Readonly<Record<PushMessage["kind"], string>> = {
  move: "/table",
  invitation: "/i",
  recovery: "/wallet/savings",
  payment: "/wallet/savings",
  claim: "/cover",
  settlement: "/cover",
};

const pathOf = ({ kind, id }: PushMessage): string => `${PAGES[kind]}/${encodeURIComponent(id)}`;

async function windowAt(path: string): Promise<WindowClient | undefined> {
  const windows = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
  return windows.find(({ url }) => new URL(url).pathname === path);
}

async function show(message: PushMessage): Promise<void> {
  const tag = pathOf(message);
  const { title, body } = TEXTS[language][message.hasExtraTime ? "extraTime" : message.kind];
  // Safari ends the subscription of a site that receives messages without showing them, so every message is shown.
  // Closing the previous one makes the device alert the player again.
  const close = async () => (await self.registration.getNotifications({ tag })).forEach((each) => each.close());
  await close();
  const isWatching = (await windowAt(tag))?.focused === true;
  await self.registration.showNotification(title, { body, tag, icon: "/icon-192.png", silent: isWatching });
  if (isWatching) await close();
}

async function open(path: string): Promise<void> {
  await ((await windowAt(path))?.focus() ?? self.clients.openWindow(path));
}

self.addEventListener("fetch", (event) => {
  const { destination, method, url } = event.request;
  // Downloads, boards and sign-in redirects depend on request headers that a repeated request would not have.
  const isPage = destination === "document" && PAGE_SEGMENTS.includes(new URL(url).pathname.split("/")[1] ?? "");
  if (isPage && method === "GET") event.respondWith(fetch(event.request).catch(() => offlinePage(language)));
});

self.addEventListener("push", (event) => event.waitUntil(show(event.data?.json())));

self.addEventListener("notificationclick", (event) => {
  /* eslint-disable project/browser-apis -- A browser that sends this event also has these properties. */
  event.notification.close();
  // A notification's tag is the path of its page.
  event.waitUntil(open(event.notification.tag));
  /* eslint-enable project/browser-apis */
});
