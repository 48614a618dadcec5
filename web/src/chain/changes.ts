import { signal } from "@preact/signals";
import { CHANGES_PATH } from "../../../protocol/api/siteNetwork";
import { backoffMs } from "../../../sdk/backoff";
import { ChangeSocket } from "../../../sdk/site/changeSocket";
import { socketAt } from "../../../sdk/site/server";
import { sleep } from "../../../sdk/sleep";
import { isUnavailable, readyNetwork, refreshNetwork, server } from "./networkState";

const SOCKET_BACKOFF = { firstMs: 700, maxMs: 30_000 };
/** An unavailable server is retried every few seconds, so that the page recovers soon after the server does. */
const NETWORK_BACKOFF = { firstMs: 700, maxMs: 5_600 };

/** True while the server is pushing change notifications to this page. Otherwise, queries fall back to polling. */
export const isLive = signal(false);

/**
 * Called when the data of a topic may have changed.
 * @param pushed The table's game session or result, if the notification included it.
 */
type Listener = (pushed?: unknown) => void;

const listeners = new Set<{ readonly topic: string; readonly listener: Listener }>();
let hasMissed = false;

const stream = new ChangeSocket({
  backoff: SOCKET_BACKOFF,
  prepare: untilReady,
  connect: () => socketAt({ ...server, isAnonymous: true }, CHANGES_PATH),
  topics: () => [...listeners].map(({ topic }) => topic),
  onOpen() {
    isLive.value = true;
    if (hasMissed) for (const { listener } of [...listeners]) listener();
  },
  onDrop() {
    hasMissed = true;
    isLive.value = false;
  },
  onChanges(changes) {
    for (const { topic, listener } of [...listeners]) if (changes.has(topic)) listener(changes.get(topic));
  },
});

/**
 * Subscribes to a topic of the change stream at `CHANGES_PATH`, and calls `listener` whenever its data may have
 * changed. Returns a function that unsubscribes.
 */
export function onChange(topic: string, listener: Listener): () => void {
  const entry = { topic: topic.toLowerCase(), listener };
  listeners.add(entry);
  setTimeout(() => stream.update());
  return () => {
    listeners.delete(entry);
    setTimeout(() => stream.update());
  };
}

/** Keeps the network configuration up to date and the change stream connected, for as long as the page is open. */
export function followSite(): void {
  addEventListener("offline", () => stream.socket.drop());
  stream.socket.open();
}

/** Fetches the network configuration until the server responds that the network is ready. */
async function untilReady(): Promise<void> {
  for (let failures = 0; ;) {
    isUnavailable.value = await refreshNetwork().then(
      () => false,
      () => true,
    );
    if (!isUnavailable.value && readyNetwork() !== undefined) return;
    failures = isUnavailable.value ? failures + 1 : 0;
    await sleep(backoffMs(failures, NETWORK_BACKOFF));
  }
}
