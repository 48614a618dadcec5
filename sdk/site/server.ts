import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import type { SocketLike } from "../transport/webSocketTransport";
import { request, type Fetch } from "../transport/fetch";

/** Estimates the chains' Unix seconds by this device's clock. */
export const chainSeconds = ({ secondsAhead = 0 }: ReadyNetwork): number =>
  Math.floor(Date.now() / 1_000) + secondsAhead;

/** Id of BSC's testnet. */
const TESTNET = 97;

/** Symbol of layer 1's coin, on all pages. */
export function coinSymbol(network: Pick<ReadyNetwork, "chainId" | "holders"> | undefined): string {
  const listed = network?.holders?.chains.find(({ chainId }) => chainId === network.chainId);
  return listed?.coin ?? (network?.chainId === TESTNET ? "tBNB" : "BNB");
}

/** The server of the pages and their API. */
export interface Server {
  /** Origin without a path, such as `https://play.example`. */
  readonly origin: string;
  readonly fetcher: Fetch;
  /** Opens a WebSocket. Default: the global class, which Node has from version 22. */
  readonly connect?: (url: string) => SocketLike;
}

export function socketAt({ origin, connect }: Server, path: string): SocketLike {
  const { WebSocket } = globalThis as unknown as { readonly WebSocket: new (url: string) => SocketLike };
  const url = origin.replace("http", "ws") + path;
  return connect?.(url) ?? new WebSocket(url);
}

/** Thrown if the server refuses a request or does not answer. */
export class ServerError extends Error {
  constructor(
    readonly code: string,
    options?: ErrorOptions,
  ) {
    super(code, options);
  }
}

/**
 * Sends a request to the server. The answer is not validated. Throws
 * ServerError.
 */
export async function ask<Value>({ origin, fetcher }: Server, path: string, body?: object): Promise<Value> {
  const [method, text] = body === undefined ? (["GET"] as const) : (["POST", JSON.stringify(body)] as const);
  const answer = await request(fetcher, `${origin}${path}`, method, text).catch((cause: unknown): never => {
    throw new ServerError("SERVER_SILENT", { cause });
  });
  const value = parse(answer.text);
  if (answer.status === 200) return value as Value;
  const { error } = (value ?? {}) as { readonly error?: unknown };
  throw new ServerError(typeof error === "string" ? error : "SERVER_SILENT");
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
