import { clockStep } from "./clocks";

/** Interval at which the clock offset is reloaded from its file. */
const POLL_MS = 100;

/**
 * Returns a `Date` constructor that is shifted by the clock offset stored in `directory`. The monotonic clock is not
 * affected.
 */
function steppedDate(RealDate: DateConstructor, directory: string): DateConstructor {
  let step = 0;
  let pollAt = 0;
  const now = (): number => {
    if (performance.now() >= pollAt) {
      step = clockStep(directory);
      pollAt = performance.now() + POLL_MS;
    }
    return RealDate.now() + step;
  };
  return new Proxy(RealDate, {
    apply: () => new RealDate(now()).toString(),
    construct: (target, given, newTarget) =>
      Reflect.construct(target, given.length === 0 ? [now()] : given, newTarget) as Date,
    get: (target, name, receiver) => (name === "now" ? now : (Reflect.get(target, name, receiver) as unknown)),
  });
}

const { PROCESS_DIRECTORY } = process.env;
if (PROCESS_DIRECTORY !== undefined) globalThis.Date = steppedDate(Date, PROCESS_DIRECTORY);
