import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import type { SocketLike } from "../transport/reconnectingSocket";
import { request } from "../transport/fetch";
import { fetcherOf, pathWithToken, type SiteClient } from "./clientToken";

/**
 * Estimates the current chain time in Unix seconds, from this device's clock and the network's `secondsAhead` offset.
 */
export const chainSeconds = ({ secondsAhead = 0 }: ReadyNetwork): number =>
  Math.floor(Date.now() / 1_000) + secondsAhead;

/** The chain ID of the BSC testnet. */
const TESTNET = 97;

/** Returns the symbol of layer 1's native token, as displayed throughout the web app. */
export function nativeSymbolOf(network: Pick<ReadyNetwork, "chainId" | "onchain"> | undefined): string {
  const listed = network?.onchain?.chains.find(({ chainId }) => chainId === network.chainId);
  return listed?.nativeSymbol ?? (network?.chainId === TESTNET ? "tBNB" : "BNB");
}

/**
 * Describes how to reach a site's web server, which serves the web app and its API.
 *
 * The SDK buys a client token with a proof of work when the site asks for one, and sends it to this origin only.
 * Objects with the same `origin` and `fetcher` share one token, and therefore one client's rate limits.
 */
export interface Server extends SiteClient {
  /** Opens a WebSocket. Defaults to the global `WebSocket` class. */
  readonly connect?: (url: string) => SocketLike;
}

/** Opens a WebSocket to a site, with the client's token if it has one. See `ensureToken`. */
export function socketAt(server: Server, path: string): SocketLike {
  const { WebSocket } = globalThis as unknown as { readonly WebSocket: new (url: string) => SocketLike };
  const { origin, connect } = server;
  const url = origin.replace("http", "ws") + pathWithToken(server, path);
  return connect?.(url) ?? new WebSocket(url);
}

/** Thrown when a site rejects a request or is unavailable, and when sign-in or matchmaking fails. */
export class ServerError extends Error {
  constructor(
    /** The server's error code, or one set by the SDK, such as `SERVER_UNAVAILABLE`. It is also the error's message. */
    readonly code: string,
    options?: ErrorOptions,
  ) {
    super(code, options);
  }
}

/**
 * Sends a request to a site's JSON API.
 *
 * @param path The path with a leading slash, such as `/network`.
 * @param body If given, it is sent as JSON in a POST request. Otherwise, the request is a GET.
 * @returns The parsed response, or `undefined` if the response is not JSON. It is not validated against `Value`.
 * @throws `ServerError` with the response's `error` code if the status is not 200. The code is `SERVER_UNAVAILABLE` if the
 *   request failed or the error response has no code.
 */
export async function ask<Value>(server: Server, path: string, body?: object): Promise<Value> {
  const [method, text] = body === undefined ? (["GET"] as const) : (["POST", JSON.stringify(body)] as const);
  const response = await request(fetcherOf(server), server.origin + path, method, text).catch(
    (cause: unknown): never => {
      throw new ServerError("SERVER_UNAVAILABLE", { cause });
    },
  );
  const value = parse(response.text);
  if (response.status === 200) return value as Value;
  const { error } = (value ?? {}) as { readonly error?: unknown };
  throw new ServerError(typeof error === "string" ? error : "SERVER_UNAVAILABLE");
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
