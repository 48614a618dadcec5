import { parse } from "tldts";

/** A domain that is public but belongs to no operator. */
const PLACEHOLDER = "https://example.com";

/**
 * Returns the contact that the site gives to push services (RFC 8292). They require an HTTPS URL, and Apple also
 * rejects a name such as `localhost` or `site.invalid`, so a site without a public domain gives a placeholder.
 */
export function pushContact(origin: string | undefined): string {
  const { hostname, domain, isIcann } = parse(origin ?? "");
  return isIcann === true && domain !== null ? `https://${hostname}` : PLACEHOLDER;
}
