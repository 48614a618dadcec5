import { shorten } from "../../../protocol/shorten";

/** Maximum length of an excerpt from an endpoint's response, in characters. */
const MAX_EXCERPT_LENGTH = 200;
/** Minimum length for part of a URL to be treated as an API key. Shorter parts, such as `mainnet`, are not. */
const MIN_KEY_LENGTH = 12;

/**
 * Redacts the API keys in an RPC URL from that endpoint's responses, because providers repeat them in error messages.
 */
export class EndpointRedactor {
  private readonly secrets: readonly string[];

  constructor(url: string) {
    const { href, pathname, search, searchParams, username, password } = new URL(url);
    const words = [...pathname.split("/"), ...searchParams.values()].filter((word) => word.length >= MIN_KEY_LENGTH);
    const credentials = [username, password].map(decodeURIComponent);
    const parts = [href, pathname + search, pathname, search.slice(1), ...credentials, ...words];
    this.secrets = parts.filter((part) => part.length > 4);
  }

  /** Redacts the whole text. */
  whole(text: string): string {
    return this.secrets.reduce((redacted, secret) => redacted.replaceAll(secret, "…"), text);
  }

  /** Returns a redacted excerpt in one line. */
  first(text: string): string {
    const short = text.slice(0, 20 * MAX_EXCERPT_LENGTH).replace(/\s+/g, " ");
    return shorten(this.whole(short).trim(), MAX_EXCERPT_LENGTH);
  }
}
