import { print } from "../sdk/terminal";

const began = performance.now();

/** Prints a line of progress with the seconds since the program started. */
export function say(line: string): void {
  print(`[${((performance.now() - began) / 1000).toFixed(1).padStart(5)} s] ${line}`);
}
