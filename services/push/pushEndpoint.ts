import * as z from "zod";

/** The push services of Chrome, other Chromium builds, Firefox, Safari and Edge. */
export const DEFAULT_PUSH_HOSTS: readonly string[] = [
  "fcm.googleapis.com",
  "jmt17.google.com/fcm/send/",
  "updates.push.services.mozilla.com",
  "*.push.apple.com",
  "*.notify.windows.com",
];
const MAX_LENGTH = 2_048;
/** A domain name. Its last label begins with a letter, which excludes IP addresses. */
const DOMAIN = "([a-z0-9-]+\\.)+[a-z][a-z0-9-]*";
const HOST_NAME = new RegExp(`^${DOMAIN}$`);
const ENTRY = new RegExp(`^(\\*\\.)?${DOMAIN}((/[\\w-]+)+/)?$`);
/** Dots that survive URL parsing, and with which a path could leave its prefix on a server that decodes it again. */
const TRAVERSAL = /\.\.|%2e|%25/i;
/** URL parsing accepts these, but the text is stored as it is, and PostgreSQL rejects a NUL character. */
const CONTROL_CHARACTER = /\p{Cc}/u;

/** Schema of the `push.hosts` setting. */
export const pushHosts = z
  .array(
    z
      .string()
      .regex(ENTRY, "expected a domain in lower case, such as push.example, *.push.example or push.example/send/"),
  )
  .default([...DEFAULT_PUSH_HOSTS]);

/** Parses a subscription's endpoint. Returns undefined unless it is an HTTPS URL of a domain, without a port or a user. */
export function parseEndpoint(text: string): URL | undefined {
  const url = text.length > MAX_LENGTH || CONTROL_CHARACTER.test(text) ? null : URL.parse(text);
  const isPlain = url?.protocol === "https:" && url.port + url.username + url.password === "";
  return isPlain && HOST_NAME.test(url.hostname) ? url : undefined;
}

/**
 * Returns the entry of `push.hosts` that allows an endpoint, or undefined if none does. A subscriber chooses the URL and
 * the site posts to it, so any other URL could be used to attack a third party or the site's own network.
 */
export function findPushHost(hosts: readonly string[], endpoint: string): string | undefined {
  const url = parseEndpoint(endpoint);
  return url && hosts.find((entry) => allows(entry, url));
}

function allows(entry: string, { hostname, pathname }: URL): boolean {
  const [host = ""] = entry.split("/");
  const prefix = entry.slice(host.length);
  const isHost = host.startsWith("*.") ? hostname.endsWith(host.slice(1)) : hostname === host;
  return isHost && (prefix === "" || (pathname.startsWith(prefix) && !TRAVERSAL.test(pathname)));
}
