/** Longest excerpt of an endpoint's answer, in characters. */
const MAX_EXCERPT_LENGTH = 200;
/** Shorter parts of a path, such as `mainnet`, are not API keys. */
const MIN_KEY_LENGTH = 12;

/** Redacts the API keys of an endpoint's URL from its answers: providers repeat them in errors. */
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
    return this.whole(short).trim().slice(0, MAX_EXCERPT_LENGTH);
  }
}
