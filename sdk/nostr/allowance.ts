const WINDOW_MS = 5_000;

/**
 * Creates a rate limiter, which is a function that returns true at most `max` times per five-second window. It limits
 * the number of signatures that a Nostr relay can make a client verify.
 */
export function allowance(max: number): () => boolean {
  let since = performance.now();
  let used = 0;
  return () => {
    if (performance.now() - since > WINDOW_MS) {
      since = performance.now();
      used = 0;
    }
    return ++used <= max;
  };
}
