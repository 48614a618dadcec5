import type { Socket } from "node:net";
import type { FastifyInstance } from "fastify";

/** The number of requests that may wait on one connection. Node itself keeps reading while no response is written. */
export const MAX_PIPELINED = 32;

/**
 * Makes a server handle the requests of each connection one at a time. Call it before adding other hooks, on every
 * server whose responses hold a resource such as an open file.
 *
 * Node starts all pipelined requests at once, but a response that waits for its turn gets no event when the connection
 * closes, so it would never release what it holds.
 */
export function serializePipelinedRequests(app: FastifyInstance): void {
  const waiting = new WeakMap<Socket, number>();
  const count = (socket: Socket): number => waiting.get(socket) ?? 0;
  app.addHook("onRequest", ({ raw: { socket } }, { raw: response }, done) => {
    if (response.socket !== null) return done();
    if (count(socket) >= MAX_PIPELINED) return void socket.destroy();
    waiting.set(socket, count(socket) + 1);
    response.once("socket", () => {
      waiting.set(socket, count(socket) - 1);
      // Node is still assigning the socket while it emits this event.
      process.nextTick(() => socket.destroyed || done());
    });
  });
}
