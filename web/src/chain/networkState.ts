import { signal } from "@preact/signals";
import { ServerError, ask, nativeSymbolOf, type Server } from "../../../sdk/site/server";
import type { ReadyNetwork, Network } from "../../../protocol/api/siteNetwork";
import { amountText } from "../ui/text";

/**
 * The pages' server. POST requests use `keepalive`, so that they arrive even if the page is being closed;
 * calls to chains do not, because browsers allow only 64 kB of such requests at a time.
 */
export const server: Server = {
  origin: location.origin,
  fetcher: (url, init) =>
    fetch(url, { ...init, keepalive: init.method === "POST" && !url.startsWith(`${location.origin}/rpc`) }),
};

/** Undefined until the server has answered once. */
export const network = signal<Network | undefined>(undefined);
/** True while the server does not answer. */
export const isUnavailable = signal(false);

export const readyNetwork = (): ReadyNetwork | undefined =>
  network.value?.state === "ready" ? network.value : undefined;

/** Returns layer 1's coin, in which games are played. */
export const nativeToken = () => ({ symbol: nativeSymbolOf(readyNetwork()), decimals: 18 });

/** Formats an amount of layer 1's coin. */
export const money = (wei: bigint): string => amountText(wei, nativeToken());

/** Returns the network. Throws ServerError `BUSY` until it is ready for players. */
export function requireNetwork(): ReadyNetwork {
  const ready = readyNetwork();
  if (ready === undefined) throw new ServerError("BUSY");
  return ready;
}

/** Reads the network's description again. Throws ServerError. */
export async function refreshNetwork(): Promise<void> {
  const now = await ask<Network>(server, "/network");
  if (JSON.stringify(now) !== JSON.stringify(network.value)) network.value = now;
}
