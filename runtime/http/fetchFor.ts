import * as http from "node:http";
import * as https from "node:https";
import { limitConnectionReuse } from "../../sdk/transport/connectionReuse";
import type { Fetch } from "../../sdk/transport/fetch";
import { headersFor, type Client } from "./client";

/** Closes idle connections before the server does. Many servers close them after five seconds. */
const CONNECTIONS = { keepAlive: true, timeout: 4_000 };
const PLAIN = { request: http.request, agent: new http.Agent(CONNECTIONS) };
const SECURE = { request: https.request, agent: new https.Agent(CONNECTIONS) };

/**
 * Sends a request to another service. This is used instead of Node's `fetch`, which takes several times as much CPU.
 * Redirects are not followed.
 */
export const serviceFetch: Fetch = (url, { method, headers, body, signal }) =>
  new Promise((resolve, reject) => {
    signal.throwIfAborted();
    limitConnectionReuse();
    const { request, agent } = url.startsWith("https:") ? SECURE : PLAIN;
    const sent = request(url, { method, headers, agent }, (response) => {
      const status = response.statusCode ?? 0;
      let text = "";
      // Read the body at once, so that the connection is reused even if the caller ignores it.
      response.setEncoding("utf8").on("data", (chunk: string) => {
        text += chunk;
      });
      response.on("end", () => resolve({ ok: status >= 200 && status < 300, status, text: async () => text }));
      response.on("error", reject);
    });
    const abort = (): void => void sent.destroy(signal.reason as Error);
    signal.addEventListener("abort", abort);
    sent.on("close", () => signal.removeEventListener("abort", abort));
    sent.on("error", reject).end(body);
  });

/**
 * Returns a `fetch` that calls another service of this site on a client's behalf, so that the request counts against
 * the client's limits there. For another operator's server, pass `anonymousClient(client.ip)`, which has no token.
 */
export const fetchFor =
  (client: Client): Fetch =>
  (url, init) =>
    serviceFetch(url, { ...init, headers: Object.assign({}, init.headers, headersFor(client)) });
