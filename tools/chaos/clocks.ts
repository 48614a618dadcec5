import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** Name of the file that holds the offset of a process's wall clock, in milliseconds. */
const FILE = "clock-step";

/** Sets the wall clock offset of the process that uses `directory`. The process must have loaded `steppedClock.ts`. */
export function stepClock(directory: string, byMs: number): void {
  const path = join(directory, FILE);
  writeFileSync(`${path}.new`, `${byMs}`);
  renameSync(`${path}.new`, path);
}

/** Returns the offset of a process's clock in milliseconds. */
export function clockStep(directory: string): number {
  try {
    return Number(readFileSync(join(directory, FILE), "utf8"));
  } catch {
    return 0;
  }
}
