import type { Server } from "node:http";
import { IPv6 } from "ipaddr.js";

/** Number of separate keys that the addresses of one IPv6 /48 are divided into. */
const KEYS_PER_48 = 8;

/**
 * Returns the key under which a client is rate limited. For IPv4, this is the address. For IPv6, it is one of eight
 * buckets within the client's /48.
 *
 * A household usually gets a /56, which always maps to one bucket, just as the reverse proxy counts it as one address.
 * Anyone can get a /48 from a tunnel broker, so its 256 networks of that size must not count as 256 addresses.
 */
export function clientIp(ip: string): string {
  const [withoutZone = ""] = ip.split("%");
  if (!IPv6.isValid(withoutZone)) return ip;
  const parsed = IPv6.parse(withoutZone);
  if (parsed.isIPv4MappedAddress()) return parsed.toIPv4Address().toString();
  const network = parsed.parts.slice(0, 3).map((group) => group.toString(16));
  return `${network.join(":")}::/48 part ${((parsed.parts[3] ?? 0) >> 8) % KEYS_PER_48}`;
}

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
