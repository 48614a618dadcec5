import { stderr, stdout } from "node:process";
import { printable } from "./printable";

// Every program writes to the terminal through this module, which needs Node. A lint rule forbids the other ways.

const CLEAR_SCREEN = "\x1b[2J\x1b[H";

/** Writes lines to standard output, without any control characters that they contain. */
export function print(text: string): void {
  surviveWriteErrors();
  console.log(printable(text));
}

/** Like {@link print} for standard error, which takes errors, warnings and progress. */
export function printError(text: string): void {
  surviveWriteErrors();
  console.error(printable(text));
}

/** Writes a question to standard error, and leaves the cursor behind it. */
export function printQuestion(text: string): void {
  surviveWriteErrors();
  stderr.write(printable(text));
}

/** Replaces what the terminal shows. */
export function printScreen(text: string): void {
  surviveWriteErrors();
  stdout.write(`${CLEAR_SCREEN}${printable(text)}\n`);
}

/** Resolves when standard output has been flushed, which `process.exit` does not wait for. */
export function flushed(): Promise<void> {
  surviveWriteErrors();
  return new Promise((resolve) => stdout.write("", () => resolve()));
}

/** Resolves to true if a write has failed, so that the user has not seen all that was printed. */
export async function hasLostOutput(): Promise<boolean> {
  await flushed();
  return outputState(stderr).isLost === true;
}

/**
 * Lets the program go on if its output cannot be written, as after `| head` or on a full disk. Ending it would leave a
 * command halfway through its transactions, or stop a server. The exit code stays that of the work, because a script
 * that sees a failure runs the command again, which pays again.
 */
function surviveWriteErrors(): void {
  const state = outputState(stderr);
  if (state.isGuarded === true) return;
  state.isGuarded = true;
  stderr.on("error", () => {
    state.isLost = true;
  });
  stdout.on("error", ({ code, message }: NodeJS.ErrnoException) => {
    // A reader that closes its pipe has all that it wants.
    if (state.isLost !== true && code !== "EPIPE") printError(`The output is incomplete (${message}).`);
    state.isLost = true;
  });
}

interface OutputState {
  /** Is set while standard output is diverted. */
  write?: typeof stdout.write | undefined;
  hasJson?: boolean;
  /** This and `isLost` are kept on standard error, and apply to both streams. */
  isGuarded?: boolean;
  isLost?: boolean;
}

/** The command and the tasks are separate bundles, so the state is kept where both copies of this module find it. */
function outputState(stream: NodeJS.WriteStream = stdout): OutputState {
  const key = Symbol.for("cos-gamenet.output");
  const shared = stream as NodeJS.WriteStream & Record<symbol, OutputState | undefined>;
  shared[key] ??= {};
  return shared[key];
}

/** Sends all standard output to standard error, including that of libraries. Returns a function that undoes it. */
export function divertOutput(): () => void {
  surviveWriteErrors();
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
  surviveWriteErrors();
  const escapeUnit = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  const escaped = json.replace(/[^\P{C}\n]/gu, (character) => character.split("").map(escapeUnit).join(""));
  const state = outputState();
  const write = (state.write ?? stdout.write).bind(stdout);
  state.hasJson = true;
  return new Promise((resolve) => write(`${escaped}\n`, () => resolve()));
}
