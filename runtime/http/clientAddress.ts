import type { IncomingMessage, Server } from "node:http";
import { isIPv6 } from "node:net";

const IPV4_IN_IPV6 = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i;

/**
 * Name under which a client's use is limited: its whole IPv4 address, or the /64 of its IPv6 address, since one customer
 * has all 2^64 addresses in it.
 */
export function clientAddress(address: string): string {
  const [, mapped] = IPV4_IN_IPV6.exec(address) ?? [];
  if (mapped !== undefined) return mapped;
  if (!isIPv6(address)) return address;
  const [head = [], tail = []] = address.split("::").map((part) => part.split(":").filter((group) => group !== ""));
  // An IPv4 address at the end takes the place of two groups.
  const given = head.length + tail.length + (address.includes(".") ? 1 : 0);
  const groups = [...head, ...Array<string>(Math.max(0, 8 - given)).fill("0"), ...tail].slice(0, 4);
  return `${groups.map((group) => parseInt(group, 16).toString(16)).join(":")}::/64`;
}

/**
 * Makes a server keep each header of a request; their size stays limited. Node drops those after the thousandth, so a
 * client could push out the `X-Forwarded-For` that a proxy appends, and leave its own.
 */
export function keepAllHeaders(server: Server): void {
  server.maxHeadersCount = 0;
}

/**
 * Address of a request's client behind trusted reverse proxies, as `request.ip` has it: the last one of
 * `X-Forwarded-For` that is not a proxy's. For requests that never reach a route, such as upgrades.
 */
export function addressBehind(
  proxies: readonly string[],
  { socket, headers }: Pick<IncomingMessage, "headers" | "socket">,
): string {
  const forwarded = [headers["x-forwarded-for"] ?? []].flat().join(",").split(",");
  const addresses = [...forwarded.map((each) => each.trim()).filter(Boolean), socket.remoteAddress ?? "unknown"];
  const plain = (address: string): string => address.replace(IPV4_IN_IPV6, "$1");
  const isProxy = (address: string): boolean => proxies.some((proxy) => plain(proxy) === plain(address));
  return addresses.findLast((address) => !isProxy(address)) ?? (addresses[0] as string);
}
