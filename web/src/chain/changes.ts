import { signal } from "@preact/signals";
import { CHANGES_PATH, MAX_TOPICS, type Change } from "../../../protocol/api/siteNetwork";
import { sleep } from "../../../sdk/sleep";
import { isUnavailable, readyNetwork, refreshNetwork } from "./networkState";

const STARTING_MS = 700;
/**
 * Caps the backoff so that an unavailable server is retried every few seconds, and the page recovers soon after the
 * server does.
 */
const MAX_BACKOFF_DOUBLINGS = 3;
const MAX_PAUSE_MS = 30_000;
/** The connection is considered dead after this long without a message. The server sends one within 50 seconds. */
const IDLE_TIMEOUT_MS = 60_000;

/** True while the server is pushing change notifications to this page. Otherwise, queries fall back to polling. */
export const isLive = signal(false);

/**
 * Called when the data of a topic may have changed.
 * @param pushed The table's game session or result, if the notification included it.
 */
type Listener = (pushed?: unknown) => void;

const listeners = new Set<{ readonly topic: string; readonly listener: Listener }>();
let socket: WebSocket | undefined;
let subscribed = "";

/**
 * Subscribes to a topic of the change stream at `CHANGES_PATH`, and calls `listener` whenever its data may have
 * changed. Returns a function that unsubscribes.
 */
export function onChange(topic: string, listener: Listener): () => void {
  const entry = { topic: topic.toLowerCase(), listener };
  listeners.add(entry);
  setTimeout(subscribe);
  return () => {
    listeners.delete(entry);
    setTimeout(subscribe);
  };
}

function subscribe(): void {
  const topics = JSON.stringify([...new Set([...listeners].map(({ topic }) => topic))].slice(-MAX_TOPICS));
  if (socket?.readyState !== WebSocket.OPEN || topics === subscribed) return;
  subscribed = topics;
  socket.send(topics);
}

/** Keeps the network configuration up to date and the change stream connected, for as long as the page is open. */
export async function followSite(): Promise<void> {
  let failures = 0;
  let hasMissed = false;
  for (;;) {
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
    await sleep(Math.min(STARTING_MS * 2 ** failures, MAX_PAUSE_MS));
  }
}

/**
 * Listens to the change stream until the connection ends. Resolves to true if the connection lasted longer than
 * `MAX_PAUSE_MS`.
 */
function listen(hasMissed: boolean): Promise<boolean> {
  const own = new WebSocket(location.origin.replace("http", "ws") + CHANGES_PATH);
  const began = performance.now();
  const tell = (changes?: readonly Change[]): void => {
    const told = changes && new Map(changes.map((each) => (typeof each === "string" ? [each, undefined] : each)));
    for (const { topic, listener } of [...listeners]) if (told?.has(topic) ?? true) listener(told?.get(topic));
  };
  return new Promise((resolve) => {
    let idleTimer = setTimeout(end, IDLE_TIMEOUT_MS);
    // A dead connection can take minutes to close, so do not wait for its close event.
    function end(): void {
      clearTimeout(idleTimer);
      removeEventListener("offline", end);
      own.onmessage = null;
      own.onclose = null;
      own.close();
      isLive.value = false;
      resolve(performance.now() - began > MAX_PAUSE_MS);
    }
    addEventListener("offline", end);
    own.onclose = end;
    own.onopen = () => {
      socket = own;
      subscribed = "";
      isLive.value = true;
      subscribe();
      if (hasMissed) tell();
    };
    own.onmessage = ({ data }: MessageEvent<string>) => {
      clearTimeout(idleTimer);
      idleTimer = setTimeout(end, IDLE_TIMEOUT_MS);
      tell(JSON.parse(data) as readonly Change[]);
    };
  });
}
