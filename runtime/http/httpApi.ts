import fastify, { type FastifyInstance } from "fastify";
import { acceptTokens } from "./client";
import { keepAllHeaders } from "./clientIp";
import { registerErrorHandlers, sendHttpError, notFound, type ErrorLog } from "./httpError";
import { tokensFrom } from "./tokens";
import { WITHOUT_SCHEMAS } from "./withoutSchemas";

/**
 * Creates an HTTP server without routes.
 * @param proxies Trusted reverse proxies.
 * @param log Receives the errors that result in a 500 response.
 * @param tokenSecretFile The file with the secret that signs the site's tokens. Without it, clients are told apart only
 *   by their IP addresses.
 */
export function createHttpApi(proxies: readonly string[], log: ErrorLog, tokenSecretFile?: string): FastifyInstance {
  const api = fastify({
    logger: false,
    bodyLimit: 1_024,
    forceCloseConnections: true,
    trustProxy: [...proxies],
    schemaController: WITHOUT_SCHEMAS,
  });
  keepAllHeaders(api.server);
  acceptTokens(api.server, tokensFrom(tokenSecretFile));
  api.setNotFoundHandler((request, reply) =>
    sendHttpError(reply, notFound("NOT_FOUND", `No route matches ${request.method} ${request.url}`)),
  );
  registerErrorHandlers(api, log);
  return api;
}
