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
