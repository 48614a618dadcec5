import type { Command } from "commander";
import { limitConnectionReuse } from "../sdk/transport/connectionReuse";
import { ensureExit } from "./ensureExit";
import { RelayerError } from "./errors";
import { expectJsonOutput } from "./jsonOutput";
import { runUntilStopped, type Started } from "./lifecycle";
import type { Log } from "./log/log";
import { standardOutput, type LogOutput } from "./log/logOutput";
import { BUILD, VERSION_TEXT } from "./version";
import { printError } from "../sdk/terminal";

/** Longest time for a shutdown. */
const DRAIN_MS = 15_000;

/** Starts a server with its log on standard output, and runs it until a signal or an error. Returns the exit code. */
export async function serve(
  options: { readonly operator: string; readonly level: string },
  start: (log: Log, output: LogOutput) => Promise<Started>,
): Promise<number> {
  const { createLog } = await import("./log/log");
  const output = standardOutput();
  const log = createLog(options, output);
  // The first line identifies the build, even if the configured level hides other information.
  log.child({}, { level: "info" }).info({ ...BUILD, node: process.versions.node }, "starting");
  output.onRead((dropped) => log.warn({ dropped }, "log lines dropped because the output was not being read"));
  try {
    const { parts, closables, finish, beforeStop } = await start(log, output);
    return await runUntilStopped(parts, closables, { log, drainMs: DRAIN_MS, signals: process, finish, beforeStop });
  } finally {
    await output.close();
  }
}

/**
 * Runs this process's command line, and exits when the command returns. A known error is printed with its code and
 * remedy, and any other error with its stack, in which a library may have quoted a URL with a secret.
 */
export function runCommand(program: Command): void {
  limitConnectionReuse();
  expectJsonOutput();
  program
    .version(VERSION_TEXT)
    .parseAsync(process.argv)
    .catch(async (error: unknown) => {
      const { withoutCredentials } = await import("./secretUrl");
      const stack = withoutCredentials(String((error as Error).stack ?? error));
      printError(error instanceof RelayerError ? `${error.code}: ${error.message}` : stack);
      process.exitCode = 1;
    })
    .finally(ensureExit);
}
