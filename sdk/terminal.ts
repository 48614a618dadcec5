import { stderr, stdout } from "node:process";
import { printable } from "./printable";

// Every program writes to the terminal through this module, which needs Node. A lint rule forbids the other ways.

const CLEAR_SCREEN = "\x1b[2J\x1b[H";

/** Writes lines to standard output, without any control characters that they contain. */
export const print = (text: string): void => console.log(printable(text));

/** Like {@link print} for standard error, which takes errors, warnings and progress. */
export const printError = (text: string): void => console.error(printable(text));

/** Writes a question to standard error, and leaves the cursor behind it. */
export const printQuestion = (text: string): void => void stderr.write(printable(text));

/** Replaces what the terminal shows. */
export const printScreen = (text: string): void => void stdout.write(`${CLEAR_SCREEN}${printable(text)}\n`);

/** Resolves when standard output has been flushed, which `process.exit` does not wait for. */
export const flushed = (): Promise<void> => new Promise((resolve) => stdout.write("", () => resolve()));

interface OutputState {
  /** Is set while standard output is diverted. */
  write?: typeof stdout.write | undefined;
  hasJson?: boolean;
}

/** The command and the tasks are separate bundles, so the state is kept where both copies of this module find it. */
function outputState(): OutputState {
  const key = Symbol.for("cos-gamenet.output");
  const shared = stdout as typeof stdout & Record<symbol, OutputState | undefined>;
  shared[key] ??= {};
  return shared[key];
}

/** Sends all standard output to standard error, including that of libraries. Returns a function that undoes it. */
export function divertOutput(): () => void {
  const state = outputState();
  if (state.write !== undefined) return () => undefined;
  const { write } = stdout;
  state.write = write;
  stdout.write = ((...args: Parameters<typeof write>) => stderr.write(...args)) as typeof write;
  return () => {
    stdout.write = write;
    state.write = undefined;
  };
}

export const hasPrintedJson = (): boolean => outputState().hasJson === true;

/** Calls `listener` with each text that is written to standard error from now on. */
export function watchErrors(listener: (text: string) => void): void {
  const write = stderr.write.bind(stderr);
  stderr.write = ((...args: Parameters<typeof write>) => {
    listener(String(args[0]));
    return write(...args);
  }) as typeof write;
}

/** Writes JSON to standard output, even while that is diverted. Control characters are escaped instead of replaced. */
export function printJson(json: string): Promise<void> {
  const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  const escaped = json.replace(/[^\P{C}\n]/gu, (character) => character.split("").map(escapeUnit).join(""));
  const state = outputState();
  const write = (state.write ?? stdout.write).bind(stdout);
  state.hasJson = true;
  return new Promise((resolve) => write(`${escaped}\n`, () => resolve()));
}
