import type { ServerResponse } from "node:http";
import type { FastifyInstance } from "fastify";
import { clientOf, type Client } from "../../../runtime/http/client";
import { closingSignal } from "../../../runtime/http/closingSignal";
import { FairCounter } from "../../../runtime/http/fairShare";
import { HttpError } from "../../../runtime/http/httpError";
import type { Log } from "../../../runtime/log/log";
import { repeat } from "../../../runtime/async/loop";
import { TimeSlices } from "../../../runtime/async/timeSlices";
import { LAYER2 } from "../entities";
import type { StoredEvent } from "../layer2/history";
import { eventsAfter, newestEvent } from "./queries/events";
import type { Indexer } from "../route";

const MAX_STREAMS = { total: 500, perAddress: 64, perClient: 4 } as const;
const EVENTS_AT_ONCE = 200;
/** The minimum time between two rounds of sending, which bounds the queries however often events are stored. */
const PAUSE_MS = 50;
/** Interval of keep-alive comments. They are needed because proxies close idle connections. */
const HEARTBEAT_MS = 5_000;

/**
 * Per-client rate limit. A stream is charged for the bytes that it sends, and pauses while its client is over the
 * limit.
 */
interface Allowance {
  allows(client: Client): boolean;
  charge(client: Client, text: string): void;
}

interface StreamDeps extends Pick<Indexer, "store" | "clock"> {
  readonly config: { readonly chains: readonly { readonly chainId: number }[]; readonly pollMs: number };
}

interface Listener {
  readonly client: Client;
  readonly response: ServerResponse;
  /** Key of the last event sent from each chain. Joined with dots, the keys form the server-sent event ID. */
  readonly keys: string[];
  wroteAt: number;
}

/**
 * Registers `GET /api/stream`, which streams events as server-sent events. Events are read from the database, so a
 * client can resume on any indexer process, however long it was disconnected.
 */
export function addEventStream(app: FastifyInstance, indexer: StreamDeps, allowance: Allowance, log: Log): void {
  const { store, config, clock } = indexer;
  const chains = [...config.chains.map(({ chainId }) => chainId), LAYER2];
  const listeners = new Set<Listener>();
  const streams = new FairCounter(MAX_STREAMS);
  app.get("/api/stream", { exposeHeadRoute: false }, async (request, reply) => {
    const given = request.headers["last-event-id"]?.toString().split(".");
    const keys =
      given ?? (await Promise.all(chains.map(async (chain) => (await newestEvent(store, { chain }))?.key ?? "0")));
    if (keys.length !== chains.length || !keys.every((key) => /^[0-9a-f]{1,27}$/.test(key))) {
      throw new HttpError(400, "BAD_REQUEST", "Last-Event-ID: expected the ID of an event from this stream");
    }
    const client = clientOf(request);
    const release = streams.acquire(client, () => reply.raw.destroy());
    if (release === undefined) {
      throw new HttpError(429, "RATE_LIMITED", "Too many streams are open. Close one, or poll /api/events instead.");
    }
    const response = reply.hijack().raw;
    // The client may have left while the keys were read.
    if (response.destroyed) return release();
    response.once("close", release).writeHead(200, {
      "content-type": "text/event-stream",
      "cache-control": "no-store",
      "access-control-allow-origin": "*",
    });
    response.write(`id: ${keys.join(".")}\n\n`);
    listeners.add({ client, response, keys, wroteAt: clock.monotonic() });
  });
  const closing = closingSignal(app);
  const retryOptions = {
    clock,
    maxBackoffMs: 10_000,
    onError: (error: unknown) => log.warn({ error }, "failed to stream events"),
  };
  const written = store.written.listen();
  const round = async (): Promise<void> => {
    const isBehind = await send(indexer, chains, listeners, allowance);
    await clock.sleep(PAUSE_MS, closing);
    // Events that another process has stored are found by polling.
    if (!isBehind) await written.wait(config.pollMs - PAUSE_MS, closing);
  };
  const sending = repeat(round, retryOptions, closing);
  app.addHook("onClose", () => sending);
}

/**
 * Sends each listener its next events, and returns true if any listener has more to catch up on. A listener whose
 * socket buffer is full is skipped until the buffer drains.
 */
async function send(
  { store, clock }: StreamDeps,
  chains: readonly number[],
  listeners: Set<Listener>,
  allowance: Allowance,
): Promise<boolean> {
  // Listeners that are up to date share one query.
  const last = new Map<number, { readonly after: string; readonly rows: readonly StoredEvent[] }>();
  const slices = new TimeSlices();
  let isBehind = false;
  for (const listener of listeners) {
    const { response, keys } = listener;
    if (response.destroyed) listeners.delete(listener);
    if (response.destroyed || response.writableNeedDrain || !allowance.allows(listener.client)) continue;
    const write = (lines: string): void => {
      response.write(lines);
      allowance.charge(listener.client, lines);
      listener.wroteAt = clock.monotonic();
    };
    for (const [at, chain] of chains.entries()) {
      const after = keys[at] as string;
      if (last.get(chain)?.after !== after) {
        last.set(chain, { after, rows: await eventsAfter(store, chain, after, EVENTS_AT_ONCE) });
      }
      const rows = last.get(chain)?.rows ?? [];
      isBehind ||= rows.length === EVENTS_AT_ONCE;
      let lines = "";
      for (const { key, body } of rows) {
        keys[at] = key;
        lines += `id: ${keys.join(".")}\ndata: ${body}\n\n`;
      }
      if (lines !== "") write(lines);
    }
    if (clock.monotonic() - listener.wroteAt >= HEARTBEAT_MS) write(":\n\n");
    await slices.next();
  }
  return isBehind;
}
