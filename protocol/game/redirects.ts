/*
 * The redirect URIs to which a game can have its players sent after a login. A website uses HTTPS. A native game can
 * also use a loopback address or a private-use scheme (RFC 8252, section 7).
 */

/** Matches a URL without a fragment that either uses HTTPS or points to localhost. */
export const SECURE_URL = /^(https:\/\/[^/#@\s]+|http:\/\/(localhost|127\.0\.0\.1)(:\d+)?)(\/[^#\s]*)?$/;
/** Matches a loopback URL, and captures the parts before and after its port. */
const LOOPBACK = /^(http:\/\/(?:127\.0\.0\.1|\[::1\]))(?::\d{1,5})?(\/[^#\s]*)?$/;
/**
 * Matches a URI whose scheme is a reversed domain name, such as `com.example.game:/login`. Requiring a period excludes
 * schemes that run code or open files, such as `javascript:`.
 */
const PRIVATE_USE = /^[a-z][a-z0-9-]*(\.[a-z0-9-]+)+:\/[\w/-]*$/;

/** Returns true if the operating system passes a URI to the app that has claimed its scheme. */
export const hasPrivateScheme = (uri: string): boolean => PRIVATE_USE.test(uri);

/** Returns true if a game's manifest may list this redirect URI. */
export function isRedirectUri(uri: string): boolean {
  try {
    // The constructor rejects what the patterns do not check, such as a port that is out of range.
    void new URL(uri);
    return [SECURE_URL, LOOPBACK, PRIVATE_USE].some((pattern) => pattern.test(uri));
  } catch {
    return false;
  }
}

/** Returns false for a list with which the OpenID provider would reject the whole client as an invalid native app. */
export const canCombine = (uris: readonly string[]): boolean =>
  !uris.some(hasPrivateScheme) ||
  !uris.some((uri) => /^https:\/\/(localhost|127\.0\.0\.1|\[::1\])([:/?]|$)/i.test(uri));

const withoutLoopbackPort = (uri: string): string => uri.replace(LOOPBACK, "$1$2");

/**
 * Returns true if a login request may use this redirect URI. It must equal a registered one, except for the port of a
 * loopback IP address, which a native game gets from the operating system each time (RFC 8252, section 7.3).
 */
export const isRegisteredRedirect = (registered: readonly string[], uri: string): boolean =>
  isRedirectUri(uri) && registered.map(withoutLoopbackPort).includes(withoutLoopbackPort(uri));

/** Returns the name under which a player sees a redirect URI. This is its origin, or else its private-use scheme. */
export const recipientOf = (uri: string): string =>
  hasPrivateScheme(uri) ? uri.slice(0, uri.indexOf(":")) : new URL(uri).origin;
