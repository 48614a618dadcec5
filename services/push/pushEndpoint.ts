/** The push services of Chrome, Firefox, Safari and Edge. Other Chromium browsers use Chrome's. */
const VENDOR_HOSTS =
  /^(fcm\.googleapis\.com|updates\.push\.services\.mozilla\.com|([a-z0-9-]+\.)+(push\.apple\.com|notify\.windows\.com))$/;
const MAX_LENGTH = 2_048;

/**
 * Returns true if a URL belongs to a browser vendor's push service. A subscriber chooses the URL and the site posts to
 * it, so any other URL could be used to attack a third party or the site's own network.
 */
export function isPushEndpoint(text: string): boolean {
  const url = text.length > MAX_LENGTH ? null : URL.parse(text);
  return url?.protocol === "https:" && url.port + url.username + url.password === "" && VENDOR_HOSTS.test(url.hostname);
}
