import { addAbortListener } from "node:events";
import type { Socket } from "node:net";
import { urlToHttpOptions } from "node:url";
import { promisify } from "node:util";
import type { buildConnector } from "undici";
import { httpUrlProblem } from "../../secretUrl";
import { undici } from "./undici";

/** True if a URL's host name refers to this machine. */
export const isLoopback = (hostname: string): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);

/**
 * Returns the proxy for a URL from the environment. HTTPS URLs use `https_proxy` if it is set, and `http_proxy` is used
 * otherwise. This machine, and the hosts and domains in `no_proxy`, use no proxy. Uppercase variable names work too.
 * @throws If the selected variable is not an HTTP URL.
 */
export function proxyFor(url: URL, environment: NodeJS.ProcessEnv): URL | undefined {
  const read = (name: string): string => environment[name] || environment[name.toUpperCase()] || "";
  const named = (url.protocol === "https:" && read("https_proxy")) || read("http_proxy");
  if (named === "" || isLoopback(url.hostname)) return undefined;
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

/** Returns the value of an authorization header for the credentials in a URL, if it has any. */
export function basicAuthorization(url: URL): string | undefined {
  if (url.username === "" && url.password === "") return undefined;
  return `Basic ${Buffer.from(urlToHttpOptions(url).auth ?? "").toString("base64")}`;
}

/**
 * Connects to a server through a proxy. `connect` starts TLS inside the tunnel, so the proxy sees no request. Unlike
 * undici's own proxy agents, this closes a stalled tunnel when the signal aborts.
 */
export async function connectThrough(
  proxy: URL,
  target: buildConnector.Options,
  connect: buildConnector.connector,
  signal: AbortSignal,
): Promise<Socket> {
  const isSecure = target.protocol === "https:";
  const host = target.hostname.includes(":") ? `[${target.hostname}]` : target.hostname;
  const tunnel = await openTunnel(proxy, `${host}:${target.port || (isSecure ? 443 : 80)}`, signal);
  if (!isSecure) return tunnel;
  using _closing = addAbortListener(signal, () => tunnel.destroy());
  return (await promisify(connect)({ ...target, httpSocket: tunnel })) as Socket;
}

async function openTunnel(proxy: URL, target: string, signal: AbortSignal): Promise<Socket> {
  const { Client, buildConnector, connect } = undici();
  const connector = buildConnector({ allowH2: false, timeout: 0 });
  const client = new Client(proxy.origin, {
    // Without the empty `servername`, TLS would check the proxy's certificate against the `host` header.
    connect: (address, done) => connector({ ...address, servername: "" }, done),
    headersTimeout: 0,
  });
  const headers = { host: target, "proxy-authorization": basicAuthorization(proxy) };
  const options = { path: target, headers, signal };
  const { statusCode, socket } = await connect.call(client, options).catch((cause: Error): never => {
    throw new Error(`the proxy ${proxy.host} is unreachable: ${cause.message}`);
  });
  if (statusCode === 200) return socket as Socket;
  socket.destroy();
  throw new Error(`the proxy ${proxy.host} rejected the connection with HTTP status ${statusCode}`);
}
