import { lookup } from "node:dns";
import type { LookupFunction } from "node:net";
import { fromByteArray, isValid, parse } from "ipaddr.js";

/** VPNs such as Tailscale assign addresses from the range of carrier-grade NAT. */
const PRIVATE_RANGES = ["private", "uniqueLocal", "carrierGradeNat", "linkLocal", "loopback"];

/** Thrown when an untrusted URL leads to this machine or to a private network. */
export class PrivateIpError extends Error {
  constructor(host: string) {
    super(`${host} has no public IP address and is not listed in the configuration`);
    this.name = "PrivateIpError";
  }
}

/**
 * Returns true for an IP address on the public internet. A NAT64 address is judged by the IPv4 address that it embeds.
 */
export function isPublicIp(ip: string): boolean {
  if (!isValid(ip)) return false;
  const address = parse(ip);
  const reached = address.range() === "rfc6052" ? fromByteArray(address.toByteArray().slice(-4)) : address;
  return reached.range() === "unicast";
}

/**
 * Returns true for an IP address of one machine in a private network. This is stricter than not being public, which is
 * also true of `0.0.0.0`, `::` and addresses that embed a public one.
 */
export const isPrivateIp = (ip: string): boolean => isValid(ip) && PRIVATE_RANGES.includes(parse(ip).range());

/** Resolves a name to its public addresses only. The socket connects to these, so DNS rebinding gains nothing. */
export const publicLookup: LookupFunction = (host, options, done) =>
  lookup(host, { ...options, all: true }, (error, found) => {
    const allowed = error === null ? found.filter(({ address }) => isPublicIp(address)) : [];
    const [first] = allowed;
    if (first === undefined) done(error ?? new PrivateIpError(host), []);
    else if (options.all === true) done(null, allowed);
    else done(null, first.address, first.family);
  });
