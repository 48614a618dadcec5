import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import { printError, printQuestion } from "../../sdk/terminal";
import { RelayerError } from "../errors";
import type { PasswordErrorCode } from "./passwordFile";

/** Asks the user for a secret. */
export type Prompt = (question: string) => Promise<string>;

/** Prompts on the terminal without echo; undefined without a terminal. */
export function terminalPrompt(): Prompt | undefined {
  if (!process.stdin.isTTY) return undefined;
  return (question) =>
    new Promise((resolve) => {
      const silent = new Writable({ write: (_chunk, _encoding, done) => done() });
      const lines = createInterface({ input: process.stdin, output: silent, terminal: true });
      printQuestion(question);
      lines.question("", (response) => {
        lines.close();
        printError("");
        resolve(response);
      });
    });
}

/** Asks twice for the password with which to encrypt something. */
export async function askNewPassword(prompt: Prompt, question: string, code: PasswordErrorCode): Promise<string> {
  const password = await prompt(question);
  if (password.includes("\ufffd")) {
    throw new RelayerError(code, "The password cannot be decoded. Set the terminal to UTF-8, and type it again.");
  }
  if (password !== (await prompt("Repeat password: "))) {
    throw new RelayerError(code, "The passwords do not match. Run the command again.");
  }
  return password;
}
