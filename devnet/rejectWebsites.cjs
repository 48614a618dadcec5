/* global module */

// This file is JavaScript because the process of Hardhat's node does not load TypeScript.

const LOOPBACK_HOST = /^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/i;
const EXTENSION_ORIGIN = /^[a-z-]+-extension:\/\//;
const SAFE_METHODS = ["GET", "HEAD", "OPTIONS"];
const REJECTION = "This server accepts requests only from programs and pages on this machine.\n";

/**
 * @param {import("node:http").IncomingMessage} request
 * @param {readonly string[]} openPaths
 */
function isAllowed({ method = "", url = "", headers }, openPaths) {
  const { host = "", origin, upgrade } = headers;
  // After DNS rebinding, a browser treats this server as the website's own, and only the Host header shows that.
  if (!LOOPBACK_HOST.test(host)) return false;
  if (SAFE_METHODS.includes(method) && upgrade === undefined) return true;
  if (openPaths.includes(url.split("?", 1)[0] ?? "")) return true;
  // A page that sends no referrer may have the origin `null`, which a sandboxed frame of any website has too.
  if (origin === undefined || headers["sec-fetch-site"] === "same-origin") return true;
  return EXTENSION_ORIGIN.test(origin) || LOOPBACK_HOST.test(origin.replace(/^https?:\/\//, ""));
}

/** @type {typeof import("./rejectWebsites.cjs").rejectWebsites} */
function rejectWebsites(server, openPaths = []) {
  // A listener cannot keep an event from the other listeners, and Hardhat adds its own.
  const emit = server.emit.bind(server);
  /**
   * @param {string} event
   * @param {any[]} args
   */
  server.emit = (event, ...args) => {
    const [request, reply] = args;
    if ((event !== "request" && event !== "upgrade") || isAllowed(request, openPaths)) return emit(event, ...args);
    if (event === "upgrade") reply.destroy();
    else reply.writeHead(403, { "content-type": "text/plain" }).end(REJECTION);
    return true;
  };
}

module.exports = { rejectWebsites };
