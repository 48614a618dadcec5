/* global process */

// The commands of a trial load this file in tests. It makes the standard input of `deploy` count as a terminal, so that
// it asks for confirmation as it does for a user. It also moves their clock forward by CLOCK_SHIFT_MS.

if (process.argv.includes("deploy")) process.stdin.isTTY = true;

const shift = Number(process.env.CLOCK_SHIFT_MS ?? 0);
if (shift !== 0) {
  const now = Date.now;
  globalThis.Date = new Proxy(Date, {
    construct: (target, args) => Reflect.construct(target, args.length === 0 ? [now() + shift] : args),
  });
  Date.now = () => now() + shift;
}
