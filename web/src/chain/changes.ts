import { signal } from "@preact/signals";
import { subscribe, type Subscription } from "../../../sdk/site/siteSocket";
import { isUnavailable, readyNetwork, refreshNetwork, server } from "./networkState";

const STARTING_MS = 700;
/**
 * Caps the backoff so that an unavailable server is retried every few seconds, and the page recovers soon after the
 * server does.
 */
const MAX_BACKOFF_DOUBLINGS = 3;
const MAX_PAUSE_MS = 30_000;
/** The number of topics for the page's queries. The connection's other topics are left for tables. */
const MAX_TOPICS = 16;

/** True while the server is pushing change notifications to this page. Otherwise, queries fall back to polling. */
export const isLive = signal(false);

const listeners = new Set<{ readonly topic: string; readonly listener: () => void }>();
let subscription: Subscription | undefined;

/**
 * Subscribes to a topic of the change stream at `CHANGES_PATH`, and calls `listener` whenever its data may have
 * changed. Returns a function that unsubscribes.
 */
export function onChange(topic: string, listener: () => void): () => void {
  const entry = { topic: topic.toLowerCase(), listener };
  const update = (): void => subscription?.update();
  listeners.add(entry);
  setTimeout(update);
  return () => {
    listeners.delete(entry);
    setTimeout(update);
  };
}

/** Keeps the network configuration up to date and the change stream connected, for as long as the page is open. */
export async function followSite(): Promise<void> {
  addEventListener("offline", () => subscription?.disconnect());
  for (let [failures, hasMissed] = [0, false]; ;) {
    isUnavailable.value = await refreshNetwork().then(
      () => false,
      () => true,
    );
    if (isUnavailable.value) failures = Math.min(failures + 1, MAX_BACKOFF_DOUBLINGS);
    else if (readyNetwork() === undefined) failures = 0;
    else {
      failures = (await listen(hasMissed)) ? 0 : failures + 1;
      hasMissed = true;
    }
    await new Promise((resolve) => setTimeout(resolve, Math.min(STARTING_MS * 2 ** failures, MAX_PAUSE_MS)));
  }
}

/**
 * Listens to the change stream until the connection ends. Resolves to true if the connection lasted longer than
 * `MAX_PAUSE_MS`, or if matchmaking has replaced it.
 */
async function listen(hasMissed: boolean): Promise<boolean> {
  const began = performance.now();
  const tell = (changed?: string): void => {
    for (const { topic, listener } of [...listeners]) if (topic === (changed ?? topic)) listener();
  };
  subscription = subscribe(server, {
    maxTopics: MAX_TOPICS,
    topics: () => [...new Set([...listeners].map(({ topic }) => topic))].slice(-MAX_TOPICS),
    onOpen() {
      isLive.value = true;
      if (hasMissed) tell();
    },
    onChange: tell,
  });
  const hasFailed = await subscription.ended;
  isLive.value = false;
  return !hasFailed || performance.now() - began > MAX_PAUSE_MS;
}
