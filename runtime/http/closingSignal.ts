import type { FastifyInstance } from "fastify";

/** Creates a signal that aborts when a server begins to close. */
export function closingSignal(server: FastifyInstance): AbortSignal {
  const closing = new AbortController();
  server.addHook("preClose", async () => closing.abort());
  return closing.signal;
}
