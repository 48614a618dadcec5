import fastify, { type FastifyInstance } from "fastify";
import { keepAllHeaders } from "./clientIp";
import { registerErrorHandlers, sendHttpError, notFound, type ErrorLog } from "./httpError";
import { WITHOUT_SCHEMAS } from "./withoutSchemas";

/**
 * Creates a relayer's HTTP server, without routes.
 * @param proxies Trusted reverse proxies.
 * @param log Receives the errors that result in a 500 response.
 */
export function createHttpApi(proxies: readonly string[], log: ErrorLog): FastifyInstance {
  const api = fastify({
    logger: false,
    bodyLimit: 1_024,
    forceCloseConnections: true,
    trustProxy: [...proxies],
    schemaController: WITHOUT_SCHEMAS,
  });
  keepAllHeaders(api.server);
  api.setNotFoundHandler((request, reply) =>
    sendHttpError(reply, notFound("NOT_FOUND", `No route matches ${request.method} ${request.url}`)),
  );
  registerErrorHandlers(api, log);
  return api;
}
