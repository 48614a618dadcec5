import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/** Runs a full garbage collection, which clears every `WeakRef` to an object that nothing retains. */
export async function collectGarbage(): Promise<void> {
  // A `WeakRef` retains its object until the end of the turn that created it.
  await setImmediate();
  setFlagsFromString("--expose-gc");
  (runInNewContext("gc") as () => void)();
}
