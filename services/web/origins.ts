import type { IncomingMessage } from "node:http";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { notFound } from "../../runtime/http/httpError";
import type { WebConfig } from "./webConfig";

/** The routes that respond with the content of a file, which anyone may have uploaded. */
export const CONTENT_ROUTES = {
  file: "/files/:cid",
  board: "/boards/:cid",
  block: "/ipfs/:cid",
  torrent: "/torrents/:cid",
} as const;

/**
 * The only routes of the files origin. Torrents name it as their tracker, and the supervisor may reach the web process
 * under any host name.
 */
const FILES_ORIGIN_ROUTES: readonly string[] = [...Object.values(CONTENT_ROUTES), "/announce", "/health", "/metrics"];
const READING_METHODS = ["GET", "HEAD", "OPTIONS"];

/**
 * Returns true if a request is addressed to the files origin. Every other host counts as the site, because services and
 * health checks reach the web process by its IP address. `X-Forwarded-Host` is ignored, because a visitor can set it.
 */
export function isForFiles({ headers }: Pick<IncomingMessage, "headers">, filesOrigin: string | undefined): boolean {
  if (filesOrigin === undefined) return false;
  const { protocol, host } = new URL(filesOrigin);
  // Parsing removes differences of case and a default port. A trailing dot also names the same host.
  return URL.parse(`${protocol}//${headers.host?.replace(/\.(?=:|$)/, "")}`)?.host === host;
}

/**
 * Returns true if a browser would show or save the response to a request, instead of handing it to a script or drawing it
 * as a picture. Pages cannot set `Sec-Fetch` headers. A browser that sends none still asks for HTML when it follows a link.
 */
export function isOpenedByBrowser(headers: IncomingMessage["headers"]): boolean {
  const { accept = "", "sec-fetch-mode": mode, "sec-fetch-dest": destination = "empty" } = headers;
  if (/text\/html/i.test(accept) || "upgrade-insecure-requests" in headers || mode === "navigate") return true;
  if (destination === "image") return false;
  return destination !== "empty" || (mode !== undefined && mode !== "cors");
}

/** Redirects a request to the same path and query on another origin. */
export function redirectTo(origin: string, { url }: FastifyRequest, reply: FastifyReply): FastifyReply {
  const { pathname = "/", search = "" } = URL.parse(url, origin) ?? {};
  return reply.redirect(origin + pathname + search, 307);
}

/**
 * Restricts the files origin to `FILES_ORIGIN_ROUTES`, so that a route that is added later is not served there. Call it
 * before adding any hook that may respond to a request.
 */
export function restrictFilesOrigin(
  app: FastifyInstance,
  { origin, filesOrigin }: Pick<WebConfig, "origin" | "filesOrigin">,
): void {
  app.addHook("onRequest", async (request, reply) => {
    const { method, routeOptions, headers } = request;
    if (!isForFiles(request, filesOrigin)) return;
    if (READING_METHODS.includes(method) && FILES_ORIGIN_ROUTES.includes(routeOptions.url ?? "")) return;
    if (origin !== undefined && method === "GET" && headers.accept?.includes("text/html") === true) {
      return redirectTo(origin, request, reply);
    }
    throw notFound("NOT_FOUND", `This domain serves only boards and files. Send this request to ${origin}.`);
  });
  // Upgrades bypass hooks. No WebSocket is served at the root path, so these get a 404 response.
  app.server.prependListener("upgrade", (request) => {
    if (isForFiles(request, filesOrigin)) request.url = "/";
  });
}
