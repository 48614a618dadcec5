import { once } from "node:events";
import * as http from "node:http";
import * as https from "node:https";
import { isIP } from "node:net";
import type { Duplex } from "node:stream";
import { connect, type ConnectionOptions } from "node:tls";
import { urlToHttpOptions } from "node:url";
import { httpUrlProblem } from "../secretUrl";

/**
 * Extra options for a request that goes through a proxy. They include the abort signal, because Node does not pass a
 * request's own `signal` to the agent.
 */
export interface Tunnelled {
  readonly tunnel?: { readonly proxy: URL; readonly signal: AbortSignal } | undefined;
}

/**
 * Returns the proxy for a URL from the environment. HTTPS URLs use `https_proxy` if it is set, and `http_proxy` is used
 * otherwise. Hosts and domains listed in `no_proxy` use no proxy. Uppercase variable names work too.
 * @throws If the selected variable is not an HTTP URL.
 */
export function proxyFor(url: URL, environment: NodeJS.ProcessEnv): URL | undefined {
  const read = (name: string): string => environment[name] || environment[name.toUpperCase()] || "";
  const named = (url.protocol === "https:" && read("https_proxy")) || read("http_proxy");
  if (named === "") return undefined;
  const hosts = [url.hostname, `${url.hostname}:${url.port || (url.protocol === "https:" ? 443 : 80)}`];
  const exempts = (entry: string): boolean =>
    entry === "*" || hosts.some((host) => `.${host}`.endsWith(`.${entry.replace(/^\*?\./, "")}`));
  if (
    read("no_proxy")
      .toLowerCase()
      .match(/[^\s,]+/g)
      ?.some(exempts)
  ) {
    return undefined;
  }
  const proxy = named.includes("://") ? named : `http://${named}`;
  // Leave the value out of the error message, because it may contain a password.
  const problem = httpUrlProblem(proxy);
  if (problem !== undefined) throw new Error(`https_proxy or http_proxy is not an HTTP URL. ${problem}.`);
  return new URL(proxy);
}

/**
 * Makes an agent connect through the proxy given in a request's `tunnel` option. TLS is still terminated at the target
 * host.
 */
export function tunnelling(agent: http.Agent): http.Agent {
  const direct = agent.createConnection.bind(agent);
  agent.createConnection = (options: http.ClientRequestArgs & Tunnelled, callback) => {
    if (options.tunnel === undefined) return direct(options, callback);
    const done = callback as (error: Error | null, socket?: Duplex) => void;
    const host = options.host?.includes(":") ? `[${options.host}]` : options.host;
    const { signal } = options.tunnel;
    openTunnel(options.tunnel, `${host}:${options.port}`)
      .then((socket) =>
        agent instanceof https.Agent ? secured({ ...(options as ConnectionOptions), socket }, signal) : socket,
      )
      .then((socket) => done(null, socket), done);
    return undefined;
  };
  return agent;
}

/**
 * Starts TLS in a tunnel, and waits for the handshake. Node fails a request that is given a socket with unread bytes,
 * even if they belong to the handshake.
 */
async function secured(options: ConnectionOptions, signal: AbortSignal): Promise<Duplex> {
  const socket = connect(options);
  try {
    await once(socket, "secureConnect", { signal });
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

function openTunnel({ proxy, signal }: NonNullable<Tunnelled["tunnel"]>, target: string): Promise<Duplex> {
  const { protocol, hostname, port, auth } = urlToHttpOptions(proxy);
  const headers = {
    host: target,
    ...(auth && { "proxy-authorization": `Basic ${Buffer.from(auth).toString("base64")}` }),
  };
  // Without an explicit `servername`, TLS would check the proxy's certificate against the target's host name.
  const servername = isIP(hostname ?? "") === 0 ? (hostname ?? "") : "";
  const options = { hostname, port, servername, headers, signal, method: "CONNECT", path: target, agent: false };
  return new Promise((resolve, reject) => {
    (protocol === "https:" ? https : http)
      .request(options)
      .on("error", (cause) => reject(new Error(`the proxy ${proxy.host} is unreachable: ${cause.message}`)))
      .on("connect", ({ statusCode }, socket) => {
        if (statusCode === 200) return resolve(socket);
        socket.destroy();
        reject(new Error(`the proxy ${proxy.host} rejected the connection with HTTP status ${statusCode}`));
      })
      .end();
  });
}
