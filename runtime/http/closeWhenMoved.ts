import { lookup } from "node:dns/promises";
import type { Socket } from "node:net";
import { CONNECTION_LIFETIME_MS } from "../../sdk/transport/connectionLifetime";
import type { Clock } from "../ports";
import { systemClock } from "../systemClock";

const addressesOf = async (hostname: string): Promise<readonly string[]> =>
  (await lookup(hostname.replace(/^\[|\]$/g, ""), { all: true })).map(({ address }) => address);

/**
 * Closes a subscription's connection once its host name no longer resolves to its address. A fixed lifetime would make
 * all subscribers fetch their data again for no reason. The name is checked once per lifetime, and a failed lookup
 * changes nothing.
 * @returns A promise that resolves when the connection has closed, and never rejects.
 */
export async function closeWhenMoved(
  socket: Socket,
  hostname: string,
  clock: Pick<Clock, "sleep"> = systemClock,
  resolve = addressesOf,
): Promise<void> {
  const closed = new AbortController();
  socket.once("close", () => closed.abort());
  while (!socket.destroyed) {
    await clock.sleep(CONNECTION_LIFETIME_MS, closed.signal).catch(() => undefined);
    if (socket.destroyed) return;
    const addresses = await resolve(hostname).catch(() => undefined);
    if (addresses?.includes(socket.remoteAddress ?? "") === false) socket.destroy();
  }
}
