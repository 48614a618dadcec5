/** Resident memory in megabytes, keyed by the name of a service or by `proxy`. */
export type Megabytes = Readonly<Record<string, number>>;

const MAX_PROXY_MEGABYTES = 300;
const MAX_SERVICE_MEGABYTES = 500;

/** Returns the highest memory of each process in any of the samples. */
export function peakMegabytesOf(samples: readonly Megabytes[]): Megabytes {
  const peaks: Record<string, number> = {};
  for (const [name, megabytes] of samples.flatMap((sample) => Object.entries(sample))) {
    peaks[name] = Math.max(peaks[name] ?? 0, megabytes);
  }
  return peaks;
}

/** Returns a message for each process whose peak exceeds its bound. */
export function memoryExcesses(peaks: Megabytes): string[] {
  return Object.entries(peaks).flatMap(([name, peak]) => {
    const bound = name === "proxy" ? MAX_PROXY_MEGABYTES : MAX_SERVICE_MEGABYTES;
    return peak > bound ? [`${name} used ${peak} MB of memory, which exceeds its bound of ${bound} MB`] : [];
  });
}
