import type { FastifyInstance } from "fastify";

/** Lets pages of any origin use the routes of layer 2 (CORS). */
export function enableCors(api: FastifyInstance): void {
  api.addHook("onRequest", async (request, reply) => {
    if (!request.url.startsWith("/rollup")) return;
    reply.headers({ "access-control-allow-origin": "*", "access-control-allow-headers": "content-type" });
  });
}
