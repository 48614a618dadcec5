import type { Server } from "node:http";

/**
 * Makes a server on this machine reject the requests and WebSockets of the websites that its user visits. Listening on
 * a loopback address does not keep them out, because the browser runs on this machine too.
 *
 * Programs, browser extensions and pages that are served from this machine can still use the server. Any page can send
 * GET requests, so those must not change anything.
 *
 * @param openPaths The exact paths that any page may use. They must not spend funds or reach a chain's accounts.
 */
export function rejectWebsites(server: Server, openPaths?: readonly string[]): void;
