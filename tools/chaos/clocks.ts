import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** File with the offset of a process's wall clock, in milliseconds. */
const FILE = "clock-step";

/** Steps the wall clock of a folder's process, which must have loaded `steppedClock.ts`. */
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
