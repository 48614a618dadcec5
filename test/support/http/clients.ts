import { createRequire } from "node:module";
import { text } from "node:stream/consumers";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { JsonRpcProvider } from "ethers";
import { HttpProvider } from "hardhat/internal/core/providers/http";
import { pino } from "pino";
import { ping } from "../../../relayer/layer2/probe/ping";
import { anonymousClient } from "../../../runtime/http/client";
import { fetchFor } from "../../../runtime/http/fetchFor";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { httpRequest, publicRequest, type HttpResponse } from "../../../runtime/http/httpRequest";
import { ask, socketAt } from "../../../sdk/site/server";
import { limitConnectionReuse } from "../../../sdk/transport/connectionReuse";
import type { SocketLike } from "../../../sdk/transport/reconnectingSocket";
import { s3Bucket } from "../../../services/files/store/s3Bucket";
import { remoteSocket } from "../../../services/nostr/keyServerSockets";
import type * as Forward from "../../../services/web/forward";
import { PROXIED_HOST } from "./certificate";
import { PROBE_KEY, type Target } from "./http2Server";

/** Sends a request and reads the response. Rejects unless its status is 200. */
type Send = (signal: AbortSignal) => Promise<unknown>;

const log = pino({ level: "silent" });

function requireOk(status: number): void {
  if (status !== 200) throw new Error(`the status is ${status}`);
}

async function read({ status, body }: HttpResponse): Promise<void> {
  await text(body);
  requireOk(status);
}

/** Runs a function with other environment variables, until it first awaits. */
function withEnvironment<Result>(variables: NodeJS.ProcessEnv, run: () => Result): Result {
  const environment = process.env;
  process.env = variables;
  try {
    return run();
  } finally {
    process.env = environment;
  }
}

const fetching =
  (url: string): Send =>
  async (signal) => {
    const response = await fetch(url, { signal });
    await response.text();
    requireOk(response.status);
  };

/** The clients whose callers can abort a request. */
export const ABORTABLE_CLIENTS = {
  fetch: ({ url }) => fetching(url),
  httpRequest:
    ({ url }) =>
    async (signal) =>
      read(await httpRequest(new URL(url), signal)),
  publicRequest({ url, proxy }) {
    const proxied = new URL(url.replace("127.0.0.1", PROXIED_HOST));
    return async (signal) => read(await withEnvironment({ https_proxy: proxy }, () => publicRequest(proxied, signal)));
  },
  fetchFor({ url }) {
    const fetcher = fetchFor(anonymousClient("127.0.0.1"));
    return async (signal) => requireOk((await fetcher(url, { method: "GET", headers: {}, signal })).status);
  },
  "the probe":
    ({ url }) =>
    (signal) =>
      ping({ origin: url, key: PROBE_KEY, tokens: undefined }, signal),
} satisfies Record<string, (target: Target) => Send>;

export const CLIENTS = {
  ...ABORTABLE_CLIENTS,
  s3Bucket({ url }) {
    const bucket = s3Bucket({ url, region: "here", accessKeyId: "id", secretAccessKey: "key" }, log);
    return () => bucket.get("object");
  },
  async "the web server's proxy"({ url }) {
    // If its copy of undici were loaded first, `fetch` would use that copy's dispatcher, which never speaks HTTP/2.
    const { forward } = createRequire(__filename)("../../../services/web/forward") as typeof Forward;
    const app = createHttpApi([], log);
    await forward(app, "/api", url, { clock: { monotonic: () => 0 }, log });
    return async () => requireOk((await app.inject("/api/games")).statusCode);
  },
  "the SDK":
    ({ url }) =>
    () =>
      ask({ origin: url, fetcher: fetch }, "/network"),
  "ethers' provider"({ url }) {
    const provider = new JsonRpcProvider(url, 1, { staticNetwork: true, batchMaxCount: 1 });
    return () => provider.send("eth_blockNumber", []);
  },
  "Hardhat's provider"({ url }) {
    const provider = withEnvironment({}, () => new HttpProvider(url, "test"));
    return () => provider.request({ method: "eth_blockNumber" });
  },
} satisfies Record<string, (target: Target) => Send | Promise<Send>>;

export const SOCKETS = {
  "the global WebSocket": ({ url }) => socketAt({ origin: url, fetcher: fetch }, "/"),
  "a WebSocket of the ws package": ({ url }) => remoteSocket(url.replace("https", "wss")),
} satisfies Record<string, (target: Target) => SocketLike>;

/** Controls the clients of one thread. `ThreadLink` can offer these functions to another thread. */
export type ClientCalls = {
  /** Prepares the thread as a program does when it starts, and creates a client of the target. */
  readonly open: (name: keyof typeof CLIENTS, target: Target) => Promise<void>;
  readonly send: (signal: AbortSignal) => Promise<void>;
  /** Moves the thread's monotonic clock forward. */
  readonly skip: (milliseconds: number) => Promise<void>;
  /** Opens a WebSocket to the target. */
  readonly connect: (name: keyof typeof SOCKETS, target: Target) => Promise<void>;
  /** Sends a message over the WebSocket, and returns the reply. */
  readonly echo: (message: string) => Promise<unknown>;
  /** Restores the thread's clock and its trusted certificates. */
  readonly close: () => Promise<void>;
};

export function clientCalls(): ClientCalls {
  const trusted = getCACertificates();
  let send: Send;
  let socket: SocketLike;
  /** Waits for the WebSocket's next event of a type, and rejects if it closes first. */
  const next = (type: "open" | "message"): Promise<{ readonly data?: unknown }> =>
    new Promise((resolve, reject) => {
      socket.addEventListener(type as "message", resolve);
      socket.addEventListener("close", () => reject(new Error("the WebSocket has closed")));
    });
  return {
    async open(name, target) {
      limitConnectionReuse();
      setDefaultCACertificates([target.cert]);
      send = await CLIENTS[name](target);
    },
    send: async (signal) => void (await send(signal)),
    async skip(milliseconds) {
      const now = performance.now.bind(performance);
      performance.now = () => now() + milliseconds;
    },
    async connect(name, target) {
      socket = SOCKETS[name](target);
      await next("open");
    },
    async echo(message) {
      socket.send(message);
      return (await next("message")).data;
    },
    async close() {
      Reflect.deleteProperty(performance, "now");
      setDefaultCACertificates(trusted);
    },
  };
}
