import type { Server } from "node:http";

/** How many of the WebSockets that a setting allows are in use. */
export interface SocketUsage {
  readonly path: string;
  /** The name of the setting in `site.yaml`. */
  readonly setting: string;
  readonly limit: number;
  open: number;
  /** The highest value of `open` since the process started. */
  peak: number;
}

const usagesOf = new WeakMap<Server, readonly SocketUsage[]>();

/** Returns the usage of each configurable limit on an HTTP server's WebSockets. */
export const socketUsages = (server: Server): readonly SocketUsage[] => usagesOf.get(server) ?? [];

export function addSocketUsage(server: Server, usage: SocketUsage): void {
  usagesOf.set(server, [...socketUsages(server), usage]);
}
