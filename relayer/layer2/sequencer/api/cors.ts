import type { FastifyInstance } from "fastify";
import { SEAT_PROOF_HEADER } from "../../../../protocol/api/seats";

const HEADERS = {
  "access-control-allow-origin": "*",
  "access-control-allow-headers": `content-type, authorization, ${SEAT_PROOF_HEADER}`,
  "cache-control": "no-store",
};
/** How long a browser may cache a preflight response, in seconds. Chromium allows no more than this. */
const PREFLIGHT_SECONDS = 7_200;

/** Enables CORS on the layer 2 routes, so that web apps on any origin can call them, and responds to preflights. */
export function enableCors(api: FastifyInstance): void {
  api.addHook("onRequest", async (request, reply) => {
    if (!request.url.startsWith("/rollup")) return;
    reply.headers(HEADERS);
    if (request.method === "OPTIONS") {
      await reply.header("access-control-max-age", PREFLIGHT_SECONDS).status(204).send();
    }
  });
}
