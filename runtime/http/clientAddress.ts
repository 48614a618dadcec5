import type { Server } from "node:http";
import { IPv6 } from "ipaddr.js";

/**
 * Name under which a client's use is limited: its whole IPv4 address, or the /64 of its IPv6 address, since one customer
 * has all 2^64 addresses in it.
 */
export function clientAddress(address: string): string {
  const [withoutZone = ""] = address.split("%");
  if (!IPv6.isValid(withoutZone)) return address;
  const parsed = IPv6.parse(withoutZone);
  if (parsed.isIPv4MappedAddress()) return parsed.toIPv4Address().toString();
  const network = parsed.parts.slice(0, 4).map((group) => group.toString(16));
  return `${network.join(":")}::/64`;
}

/**
 * Makes a server keep each header of a request; their size stays limited. Node drops those after the thousandth, so a
 * client could push out the `X-Forwarded-For` that a proxy appends, and leave its own.
 */
export function keepAllHeaders(server: Server): void {
  server.maxHeadersCount = 0;
}
