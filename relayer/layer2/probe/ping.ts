import { createHmac, randomBytes } from "node:crypto";
import * as http from "node:http";
import * as https from "node:https";
import * as z from "zod";
import { SEAT_SUBJECT } from "../../../protocol/api/tokens";
import { parseRequest } from "../../../runtime/http/httpError";
import { readResponseText } from "../../../runtime/http/httpRequest";
import type { Tokens } from "../../../runtime/http/tokens";

/** The route that the probe requests. The thread that executes transactions must serve it. */
export const PING_PATH = "/rollup/ping";
/** Lifetime of a probe's seat token. It allows for a reverse proxy whose clock is ahead. */
const TOKEN_SECONDS = 300;
const MAX_RESPONSE_BYTES = 1_024;

const query = z.object({ nonce: z.string().max(64).default("") });

/** Returns a random key with which one process recognizes the responses of its own sequencer. */
export const newProbeKey = (): string => randomBytes(32).toString("hex");

const responseTo = (nonce: string, key: string) => ({ proof: createHmac("sha256", key).update(nonce).digest("hex") });

/** Returns the response to a request for `PING_PATH` with the given query parameters. */
export const pingResponse = (given: unknown, key: string): object => responseTo(parseRequest(query, given).nonce, key);

/** Where a probe is sent, and how its response is recognized. */
export interface PingTarget {
  /** The origin at which players reach the sequencer. */
  readonly origin: string;
  /** The key that was passed to `pingResponse`. */
  readonly key: string;
  /** The site's tokens. A sequencer without them has no seat lane and no web server. */
  readonly tokens: Pick<Tokens, "issue"> | undefined;
}

/**
 * Requests everything that a player needs in order to move, through the public origin. On a site, that is the seat lane,
 * the public queue in which a player waits for the first seat token, and the web server, which a reloaded page needs.
 *
 * Each probe opens a new connection, because an open one would hide an expired certificate or a proxy that accepts no
 * more connections.
 * @throws If a request fails, or if the sequencer's response was not computed for this request with `key`. A cached
 *   response, an error page and the response of another sequencer all fail.
 */
export async function ping({ origin, key, tokens }: PingTarget, signal: AbortSignal): Promise<void> {
  // Like a browser, try both IPv6 and IPv4. A proxy may listen on only one of a name's addresses.
  const agent = new (origin.startsWith("https:") ? https : http).Agent({ keepAlive: true, autoSelectFamily: true });
  const pingWith = async (name: string, headers: object): Promise<void> => {
    const nonce = randomBytes(16).toString("hex");
    const text = await get(name, new URL(`${PING_PATH}?nonce=${nonce}`, origin), { agent, signal }, headers);
    if (text !== JSON.stringify(responseTo(nonce, key))) throw new Error("the response is not from this sequencer");
  };
  try {
    if (tokens === undefined) return await pingWith("the sequencer", {});
    await pingWith("the seat lane", { authorization: `Bearer ${tokens.issue(`${SEAT_SUBJECT}probe`, TOKEN_SECONDS)}` });
    await pingWith("the sequencer's public queue", {});
    await get("the web server", new URL("/health", origin), { agent, signal }, {});
  } finally {
    agent.destroy();
  }
}

/** Returns the body of a successful response. `name` says in an error what was requested. */
async function get(name: string, url: URL, options: http.RequestOptions, headers: object): Promise<string> {
  const body = await new Promise<http.IncomingMessage>((resolve, reject) => {
    (url.protocol === "https:" ? https : http)
      .get(url, { ...options, headers: { "user-agent": "cos-gamenet-probe", ...headers } }, resolve)
      // The error for a name with several addresses has no message.
      .on("error", (error) => reject(error instanceof AggregateError ? error.errors[0] : error))
      .on("close", () => reject(new Error("the connection was closed without a response")));
  });
  if (body.statusCode !== 200) throw new Error(`${name} responds with HTTP status ${body.statusCode}`);
  return readResponseText({ status: 200, body }, MAX_RESPONSE_BYTES);
}
