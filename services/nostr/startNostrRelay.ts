import type { FastifyInstance } from "fastify";
import { CHAT_LIMITS } from "../../protocol/nostr/chat";
import { MAX_FRAME_BYTES, NOSTR_PATH } from "../../protocol/nostr/nostr";
import { createHttpApi } from "../../runtime/http/httpApi";
import { serveMetrics } from "../../runtime/metrics/httpMetrics";
import { listen, type Listening } from "../../runtime/http/listen";
import { SocketServer } from "../../runtime/http/socketServer";
import { untilAborted, type Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import type { Clock } from "../../runtime/ports";
import { systemClock } from "../../runtime/systemClock";
import { accountsAt, holdingsAt, type Holdings } from "./holdings";
import { FILTER_LIMITS } from "./filters";
import { ownSocket, remoteSocket } from "./keyServerSockets";
import { KeyServer, loadKeyServerKey } from "./keyServer";
import type { EventStorage } from "./storage/eventStorage";
import { CLIENTS_PER_ADDRESS, MAX_SUBSCRIPTIONS, NostrRelay, hostNameOf } from "./relay";
import type { StorageConfig, NostrConfig } from "./nostrConfig";
import { addWearables } from "./wearables";

/**
 * Number of buffered, unsent bytes at which a visitor is disconnected. It equals about half a minute of updates in a
 * crowded area.
 */
const MAX_BUFFERED = 262_144;

/**
 * Starts the Nostr relay, its event storage and the key server on a dedicated port. Throws CONFIG_INVALID if the port
 * or the key file cannot be used.
 */
export async function startNostrRelay(config: NostrConfig & StorageConfig & Listening, log: Log): Promise<Started> {
  const app = createHttpApi(config.proxies, log, config.tokenSecretFile);
  serveMetrics(app);
  app.get("/health", async () => ({ alive: true }));
  const { openEventStorage } = await import("./storage/openEventStorage");
  const { storage, close } = await openEventStorage(config, log, {
    clock: systemClock,
    hasAccount: accountsAt(config),
  });
  const closables = [
    { name: "nostr", close: () => app.close() },
    { name: "stored events", close },
  ];
  try {
    addNostrRelay(app, config, log, { storage });
    const address = await listen(app, config, "nostr.port");
    return { address, parts: [untilAborted], closables };
  } catch (error) {
    for (const part of closables) await part.close();
    throw error;
  }
}

/**
 * Adds the Nostr relay to an HTTP server at `/nostr`, and runs the key server until the HTTP server closes.
 * @returns The key server's public key.
 * @throws CONFIG_INVALID if the key file cannot be used.
 */
export function addNostrRelay(
  app: FastifyInstance,
  config: NostrConfig,
  log: Log,
  {
    clock = systemClock,
    holdings = holdingsAt(config, clock),
    storage,
  }: { clock?: Clock; holdings?: Holdings; storage?: EventStorage } = {},
): string {
  const keyServer = new KeyServer(loadKeyServerKey(config.keyFile), config, { holdings, clock, log });
  const relay = new NostrRelay({ ...config, requiresToken: config.tokenSecretFile !== undefined }, clock, storage);
  const maxBytes = storage === undefined ? MAX_FRAME_BYTES : CHAT_LIMITS.bytes;
  const sockets = serveSockets(app, relay, config, maxBytes);
  const own = keyServer.join(
    "http://localhost",
    (url) => ownSocket(relay, url),
    (key) => relay.sourceOf(key),
  );
  const parts = [sockets, own, ...config.joins.map((origin) => keyServer.join(origin, remoteSocket))];
  app.addHook("preClose", async () => parts.forEach((part) => part.close()));

  const information = {
    name: "COS GameNet",
    self: own.key,
    supported_nips: [1, 11, 42, ...(storage ? [17, 51, 59] : [])],
    limitation: {
      max_message_length: maxBytes,
      max_subscriptions: MAX_SUBSCRIPTIONS,
      max_filters: FILTER_LIMITS.filters,
      auth_required: true,
      restricted_writes: true,
    },
    chainId: config.chainId,
    assets: config.assets,
  };
  const open = {
    "access-control-allow-origin": "*",
    "access-control-allow-methods": "*",
    "access-control-allow-headers": "*, authorization",
  };
  for (const path of [NOSTR_PATH, `${NOSTR_PATH}/*`]) {
    app.options(path, async (_request, reply) => reply.headers(open).status(204).send());
  }
  app.get(NOSTR_PATH, async (_request, reply) => reply.headers(open).type("application/nostr+json").send(information));
  addWearables(app, holdings, clock);
  return own.key;
}

function serveSockets(app: FastifyInstance, relay: NostrRelay, config: NostrConfig, maxBytes: number): SocketServer {
  const connections = new Map<number, ReturnType<NostrRelay["accept"]>>();
  const settings = {
    path: NOSTR_PATH,
    maxBytes,
    proxies: config.proxies,
    maxBuffered: MAX_BUFFERED,
    maxConnections: config.connections,
    setting: "nostr.connections",
    capacity: { perClient: config.connectionsPerClient, perAddress: CLIENTS_PER_ADDRESS * config.connectionsPerClient },
  };
  const sockets: SocketServer = new SocketServer(app.server, settings, {
    opened(client, source, { headers }) {
      const names = config.names.length > 0 ? config.names : [hostNameOf(`http://${headers.host}`)];
      const send = (text: string): void => sockets.send([client], text);
      connections.set(client, relay.accept({ source, names, send, drop: () => sockets.drop(client) }));
    },
    received: async (client, _source, text) => connections.get(client)?.receive(text),
    closed(client) {
      connections.get(client)?.close();
      connections.delete(client);
    },
  });
  return sockets;
}
