/** Lists the differences between two snapshots: added, removed and changed contracts. */
export function differences(
  before: Readonly<Record<string, unknown>>,
  now: Readonly<Record<string, unknown>>,
): readonly string[] {
  const names = [...new Set([...Object.keys(before), ...Object.keys(now)])].sort();
  return names.flatMap((name) => {
    if (!(name in before)) return [`${name} is new`];
    if (!(name in now)) return [`${name} is gone`];
    return changed(before[name], now[name]).map((line) => `${name} ${line}`);
  });
}

function changed(before: unknown, now: unknown): readonly string[] {
  if (Array.isArray(before) && Array.isArray(now)) {
    const was = before.map(String);
    const is = now.map(String);
    const gone = was.filter((line) => !is.includes(line)).map((line) => `- ${line}`);
    const added = is.filter((line) => !was.includes(line)).map((line) => `+ ${line}`);
    if (gone.length + added.length > 0) return [...gone, ...added];
    return was.join("\n") === is.join("\n") ? [] : ["has another order"];
  }
  return before === now ? [] : [`${String(before)} → ${String(now)}`];
}

export type Measurements = Readonly<Record<string, unknown>>;

/**
 * Relative difference that is ignored as noise. Gas usage varies with the number of zero bytes in timestamps and
 * hashes.
 */
const NOISE = 0.001;

/** Returns the measurements in `now`, but keeps the value from `before` wherever the difference is only noise. */
export function settled(before: Measurements, now: Measurements): Measurements {
  return Object.fromEntries(
    Object.entries(now).map(([path, measurement]) => {
      const was = before[path];
      const near =
        typeof was === "number" && typeof measurement === "number" && Math.abs(measurement - was) <= NOISE * was;
      return [path, near ? was : measurement];
    }),
  );
}
