import type { Command } from "commander";
import { withJsonOutput } from "./jsonOutput";

/** What a command such as `status` has found. */
export interface Report {
  /** False if the command exits with code 1. */
  readonly ok: boolean;
}

/**
 * Makes `report` the action of a command, and adds `--json` to it.
 * @param report Prints its report for people, and returns the same for programs.
 */
export function reportAction<Options extends object>(
  command: Command,
  report: (options: Options) => Promise<Report>,
): Command {
  return command
    .option("--json", "print one JSON object on standard output, and all other text on standard error")
    .action(async () => {
      const options = command.opts<Options & { readonly json?: true }>();
      const { ok } = await withJsonOutput(options.json, () => report(options));
      process.exitCode = ok ? 0 : 1;
    });
}
