/*
 * Rules for URLs that may contain a secret, such as a password or an API key. A message never quotes such a URL. It
 * either leaves the URL out, or prints parts that the parser has identified.
 */

const ENCODING =
  "Percent-encode the special characters of a user name, password or key: " +
  "/ as %2F, @ as %40, # as %23, ? as %3F, % as %25, \\ as %5C and a space as %20";

/** True if a URL has an `@` other than a single one before its host, so that a password could be read as a host or path. */
export const hasMisplacedAt = (url: string): boolean => /^[^:]*:\/\/[^/?#@\\]*[/?#@\\][^@]*@/.test(url);

function isDecodable(text: string): boolean {
  try {
    decodeURIComponent(text);
    return true;
  } catch {
    return false;
  }
}

/** Returns advice if a URL can be read in more than one way, or undefined if it cannot. The advice never quotes the URL. */
export function urlAmbiguity(url: string): string | undefined {
  const isAmbiguous = hasMisplacedAt(url) || /[#\\\s\p{Cc}]/u.test(url) || !isDecodable(url);
  return isAmbiguous ? `The URL is ambiguous. ${ENCODING}` : undefined;
}

/** Returns the reason why a text is not a usable HTTP URL, or undefined if it is one. The reason never quotes the text. */
export function httpUrlProblem(url: string): string | undefined {
  const expected = "Expected an http:// or https:// URL";
  if (!/^https?:\/\//i.test(url)) return expected;
  return urlAmbiguity(url) ?? (URL.canParse(url) ? undefined : `${expected} with a valid host and port`);
}

/** Like {@link httpUrlProblem}, for a URL that is published or printed in full, and so must not contain credentials. */
export function publicUrlProblem(url: string): string | undefined {
  const secret = "This URL is not kept secret, so it must not contain a user name or password";
  return httpUrlProblem(url) ?? (url.includes("@") ? secret : undefined);
}

/** Matches a URL without the punctuation after it. Quotes and brackets end it, unless they are part of a password. */
const URL_IN_TEXT = /\b[a-z][a-z0-9+]*:\/\/(?:\S{0,256}@)?[^\s"'<>]*[^\s"'<>:;,.)\]]/gi;

/** Removes user, password, query and path from all URLs in a text: providers put API keys there. */
export function withoutCredentials(text: string): string {
  return text.replace(URL_IN_TEXT, (url) => {
    if (hasMisplacedAt(url) || !URL.canParse(url)) return "[url]";
    const { protocol, host, pathname, search, username } = new URL(url);
    const hidden = (pathname !== "/" && pathname !== "") || search !== "" || username !== "";
    return `${protocol}//${host}${hidden ? "/…" : ""}`;
  });
}
