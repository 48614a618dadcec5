import type { Route } from "./route";

/**
 * The idle phase is subtracted from that of the single messages, so both should contain the same periodic work. Each
 * lasts about five minutes, the period of a relayer's slowest checks.
 */
const IDLE_MS = 300_000;
/** A single message starts only within this time. Ours then takes 75 seconds, because its acknowledgment waits. */
const SINGLES_MS = 270_000;
const STREAM_MS = 60_000;
/** The time in which relayers see their last transaction become final. */
const SETTLE_MS = 8_000;
/** Pauses differ by multiples of this step, so that messages are sent at different points of a polling interval. */
const SHIFT_MS = 1_100;
const SHIFTS = 4;
/** Enough for most validators to have had a turn on each chain. */
const WARM_UP_MESSAGES = 6;
const BURST_MESSAGES = 200;
/** A relayer that has not delivered a burst in this time is measured by the messages that it did deliver. */
const BURST_MS = 40_000;

async function complete(route: Route): Promise<void> {
  await route.until("the delivery and acknowledgment of all messages", () => route.completed === route.sent.length);
}

/** Sends the first messages, which initialize storage slots, open connections and fill caches. */
export async function warmUp(route: Route): Promise<void> {
  for (let count = 0; count < WARM_UP_MESSAGES; count++) {
    await route.send(1, { isUrgent: true });
    await complete(route);
  }
  await route.pause(SETTLE_MS);
}

export function idle(route: Route): Promise<void> {
  return route.pause(IDLE_MS);
}

/** Sends each message only after everything that the previous one caused, so that no two share a cost. */
export async function singleMessages(route: Route): Promise<void> {
  const end = performance.now() + SINGLES_MS;
  for (let count = 0; performance.now() < end; count++) {
    await route.send(1);
    await complete(route);
    await route.pause(SETTLE_MS + (count % SHIFTS) * SHIFT_MS);
  }
}

/** Sends messages at a fixed interval for a minute, and then until the phase has included an acknowledgment. */
export async function stream(route: Route, intervalMs: number): Promise<void> {
  const began = performance.now();
  const earlier = route.sent.length;
  for (let due = intervalMs; due <= STREAM_MS || route.completed <= earlier; due += intervalMs) {
    await route.send(1);
    await route.pause(began + due - performance.now());
    if (due > 4 * STREAM_MS) throw new Error("no message of a stream was delivered and acknowledged in four minutes");
  }
}

export async function burst(route: Route): Promise<void> {
  await route.send(BURST_MESSAGES);
  const end = performance.now() + BURST_MS;
  const isDelivered = (): boolean => route.delivered === route.sent.length;
  await route.until("the burst", () => isDelivered() || performance.now() > end);
  if (!isDelivered()) return;
  await complete(route);
  await route.pause(SETTLE_MS);
}
