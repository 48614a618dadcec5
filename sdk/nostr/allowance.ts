const WINDOW_MS = 5_000;

/** Returns a function that is true at most `max` times in five seconds. It bounds the signatures that a relay can make its client check. */
export function allowance(max: number): () => boolean {
  let [since, used] = [performance.now(), 0];
  return () => {
    if (performance.now() - since > WINDOW_MS) [since, used] = [performance.now(), 0];
    return ++used <= max;
  };
}
