import type { FastifyInstance } from "fastify";

/** Enables CORS on the layer 2 routes, so that web apps on any origin can call them. */
export function enableCors(api: FastifyInstance): void {
  api.addHook("onRequest", async (request, reply) => {
    if (!request.url.startsWith("/rollup")) return;
    reply.headers({
      "access-control-allow-origin": "*",
      "access-control-allow-headers": "authorization, content-type",
    });
  });
}
