import type { Server } from "node:http";
import { IPv6 } from "ipaddr.js";

/** Number of separate clients that the addresses of one IPv6 /48 are divided into. */
const CLIENTS_PER_48 = 8;

/**
 * Returns the key under which a client is rate limited. For IPv4, this is the address. For IPv6, it is one of eight
 * buckets within the client's /48.
 *
 * An IPv6 customer controls at least a whole /64, which always maps to one bucket, and may control all 65,536 subnets
 * of a /48.
 */
export function clientIp(ip: string): string {
  const [withoutZone = ""] = ip.split("%");
  if (!IPv6.isValid(withoutZone)) return ip;
  const parsed = IPv6.parse(withoutZone);
  if (parsed.isIPv4MappedAddress()) return parsed.toIPv4Address().toString();
  const network = parsed.parts.slice(0, 3).map((group) => group.toString(16));
  const subnet = parsed.parts[3] ?? 0;
  // Use both bytes, because neighbouring customers with a /56 each tend to use the same low byte.
  return `${network.join(":")}::/48 part ${((subnet >> 8) + subnet) % CLIENTS_PER_48}`;
}

/** Returns an IP address that maps to the given `clientIp` key, for making a request on that client's behalf. */
export const ipWithin = (client: string): string => client.replace(/::\/48 part (\d)$/, ":$1::");

/**
 * Converts a `clientIp` key to the client's whole IPv6 /48, leaving an IPv4 address unchanged. Use it for limits that a
 * single subscriber must not get eight times.
 */
export const subscriberOf = (client: string): string => client.replace(/ part \d$/, "");

/**
 * Makes a server keep every header of a request, while their total size stays limited. By default, Node drops all
 * headers after the first thousand. A client could exploit this to push out the `X-Forwarded-For` header that a proxy
 * appends, leaving only its own forged one.
 */
export function keepAllHeaders(server: Server): void {
  server.maxHeadersCount = 0;
}

/**
 * Returns a `fetch` that calls another service on a visitor's behalf, so that the service's rate limits apply to the
 * visitor's IP address.
 */
export const fetchFor =
  (ip: string) =>
  (url: string, init: RequestInit): Promise<Response> =>
    fetch(url, { ...init, headers: { "x-forwarded-for": ip } });
