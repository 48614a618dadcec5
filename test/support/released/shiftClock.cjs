/* global module, process */

// Moves `Date` to the time of a fixture, whose signer sets, deadlines and tokens would otherwise have expired. A program
// loads this file first, and gets the difference in milliseconds from `CLOCK_SHIFT_MS`.

/** @type {typeof import("./shiftClock.cjs").shiftClock} */
function shiftClock(shiftMs) {
  const real = Date;
  const now = () => real.now() + shiftMs;
  globalThis.Date = new Proxy(real, {
    construct: (target, args, kind) => Reflect.construct(target, args.length === 0 ? [now()] : args, kind),
    get: (target, name) => (name === "now" ? now : Reflect.get(target, name)),
  });
  return () => {
    globalThis.Date = real;
  };
}

if (process.env.CLOCK_SHIFT_MS !== undefined) shiftClock(Number(process.env.CLOCK_SHIFT_MS));

module.exports = { shiftClock };
