import type { Server } from "node:http";
import { IPv6 } from "ipaddr.js";

/** Number of clients that all addresses of an IPv6 /48 count as. */
const CLIENTS_PER_48 = 8;

/**
 * Name under which a client's use is limited: its IPv4 address, or one of eight parts of its IPv6 /48. A customer has a
 * whole /64, which is in one part, and may have all 65,536 of a /48.
 */
export function clientIp(ip: string): string {
  const [withoutZone = ""] = ip.split("%");
  if (!IPv6.isValid(withoutZone)) return ip;
  const parsed = IPv6.parse(withoutZone);
  if (parsed.isIPv4MappedAddress()) return parsed.toIPv4Address().toString();
  const network = parsed.parts.slice(0, 3).map((group) => group.toString(16));
  const subnet = parsed.parts[3] ?? 0;
  // Both bytes count: neighbours with a /56 each use the same low one.
  return `${network.join(":")}::/48 part ${((subnet >> 8) + subnet) % CLIENTS_PER_48}`;
}

/** Returns an IP address that counts as a client, for a request that is made in its name. */
export const ipWithin = (client: string): string => client.replace(/::\/48 part (\d)$/, ":$1::");

/** Returns a client's whole IPv6 /48, or its IPv4 address: the name for limits of which eight would be too many. */
export const subscriberOf = (client: string): string => client.replace(/ part \d$/, "");

/**
 * Makes a server keep each header of a request; their size stays limited. Node drops those after the thousandth, so a
 * client could push out the `X-Forwarded-For` that a proxy appends, and leave its own.
 */
export function keepAllHeaders(server: Server): void {
  server.maxHeadersCount = 0;
}

/** Returns a `fetch` for reading from another service in a visitor's name, so that its limits count against that address. */
export const fetchFor =
  (ip: string) =>
  (url: string, init: RequestInit): Promise<Response> =>
    fetch(url, { ...init, headers: { "x-forwarded-for": ip } });
