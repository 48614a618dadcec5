import { signal } from "@preact/signals";
import { ServerError, ask, type Server } from "./server";
import type { ReadyNetwork, Network } from "../../../protocol/api/siteNetwork";

const STARTING_MS = 700;
const READY_MS = 20_000;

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
export const isSilent = signal(false);

export const readyNetwork = (): ReadyNetwork | undefined =>
  network.value?.state === "ready" ? network.value : undefined;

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

/** Polls the server and updates `network` while the page is open. */
export async function followNetwork(): Promise<void> {
  for (;;) {
    try {
      await refreshNetwork();
      isSilent.value = false;
    } catch {
      isSilent.value = true;
    }
    const isSettled = network.value?.state === "ready" && !isSilent.value;
    await new Promise((resolve) => setTimeout(resolve, isSettled ? READY_MS : STARTING_MS));
  }
}
