import { signal } from "@preact/signals";
import { ServerError, ask, nativeSymbolOf, type Server } from "../../../sdk/site/server";
import type { ReadyNetwork, Network } from "../../../protocol/api/siteNetwork";
import { amountText } from "../ui/text";

/**
 * The connection to the web server. POST requests use `keepalive`, so that they are delivered even while the page is
 * closing. RPC requests do not, because browsers limit in-flight `keepalive` requests to 64 kB.
 */
export const server: Server = {
  origin: location.origin,
  fetcher: (url, init) =>
    fetch(url, { ...init, keepalive: init.method === "POST" && !url.startsWith(`${location.origin}/rpc`) }),
};

/** The network's configuration and status. It is undefined until the server's first response. */
export const network = signal<Network | undefined>(undefined);
/** True while the web server is unreachable. */
export const isUnavailable = signal(false);

export const readyNetwork = (): ReadyNetwork | undefined =>
  network.value?.state === "ready" ? network.value : undefined;

/** Returns the symbol and decimals of layer 1's native token, in which games are played. */
export const nativeToken = () => ({ symbol: nativeSymbolOf(readyNetwork()), decimals: 18 });

/** Formats an amount of layer 1's native token for display. */
export const money = (wei: bigint): string => amountText(wei, nativeToken());

/**
 * Returns the current network.
 * @throws ServerError `BUSY` if the network is not ready for players yet.
 */
export function requireNetwork(): ReadyNetwork {
  const ready = readyNetwork();
  if (ready === undefined) throw new ServerError("BUSY");
  return ready;
}

/**
 * Fetches the network's configuration again and updates `network`.
 * @throws ServerError if the request fails.
 */
export async function refreshNetwork(): Promise<void> {
  const now = await ask<Network>(server, "/network");
  if (JSON.stringify(now) !== JSON.stringify(network.value)) network.value = now;
}
