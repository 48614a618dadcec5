import { isValid, parse } from "ipaddr.js";
import { urlAmbiguity } from "../secretUrl";

/** The ranges of `ipaddr.js` that are not routed on the internet. Some VPNs use the carrier-grade NAT range. */
const PRIVATE_RANGES = new Set(["loopback", "private", "uniqueLocal", "linkLocal", "carrierGradeNat"]);
/** Matches a name without a dot, such as a container's, and the domains that are reserved for private networks. */
const PRIVATE_NAME = /^[^.]+$|\.(localhost|local|internal|home\.arpa)$/;

/**
 * Returns the reason why a URL cannot be used for a remote signer, or undefined if it can. Whoever can send requests to
 * a signer can use its keys, so plain HTTP is allowed only within a private network. The reason never quotes the URL's
 * credentials.
 */
export function signerUrlProblem(url: string): string | undefined {
  const ambiguity = urlAmbiguity(url);
  if (ambiguity !== undefined) return ambiguity;
  const { protocol, hostname = "" } = URL.parse(url) ?? {};
  if (protocol === "https:") return undefined;
  if (protocol !== "http:") return "Expected the signer's http:// or https:// URL";
  const host = hostname.replace(/^\[|\]$/g, "");
  if (isValid(host) ? PRIVATE_RANGES.has(parse(host).range()) : PRIVATE_NAME.test(host)) return undefined;
  return (
    `Plain HTTP is not allowed for a signer at ${hostname}, because that is not a private host. Use https://, or ` +
    "the signer's private IP address"
  );
}
