import { getDomain } from "tldts";
import { isLocalChain } from "../../../protocol/chains";
import { configError } from "../../../runtime/config/settings";
import { documentLink } from "../../../runtime/hints";

/** The public origins of a site, as set in its configuration file. */
interface SiteOrigins {
  readonly origin?: string | undefined;
  readonly filesOrigin?: string | undefined;
}

/**
 * Returns the registrable domain of an origin, by which browsers isolate processes and scope passkeys. An IP address
 * and `localhost` are their own domains.
 */
function domainOf(origin: string): string {
  const host = new URL(origin).hostname.replace(/\.$/, "");
  return getDomain(host, { allowPrivateDomains: true }) ?? host;
}

/** Throws CONFIG_INVALID if `filesOrigin` is set but would not isolate user content from the web app. */
export function requireSeparateOrigins({ origin, filesOrigin }: SiteOrigins): void {
  if (filesOrigin === undefined) return;
  if (origin === undefined) {
    throw configError(["origin: set this to the web app's origin. Only that origin may embed the boards."]);
  }
  if (domainOf(origin) === domainOf(filesOrigin)) {
    throw configError([
      `filesOrigin: ${filesOrigin} and ${origin} both belong to ${domainOf(origin)}. Use a second registrable ` +
        "domain, because a subdomain or another port does not isolate user content from the web app.",
    ]);
  }
}

/**
 * Throws CONFIG_INVALID if a site on a live chain has no `origin`. Its sequencer could not notice that players are cut
 * off, and its logins and chat would trust the `Host` header.
 */
export function requireOrigin({ origin }: SiteOrigins, homeChainId: bigint): void {
  if (origin !== undefined || isLocalChain(homeChainId)) return;
  throw configError([
    "origin: a site on a live chain needs the address at which players reach it. Add a line such as " +
      "`origin: https://play.example` to the configuration file.",
  ]);
}

/** Returns the lines with which `doctor` warns about a site's origins. They never prevent the site from starting. */
export function originWarnings({ filesOrigin }: SiteOrigins): readonly string[] {
  if (filesOrigin !== undefined) return [];
  return [
    "! filesOrigin: not set, so this site serves only its sample games. " +
      `See ${documentLink("docs/guides/operate/host-site.md#serve-user-content-from-a-second-domain")}.`,
  ];
}
