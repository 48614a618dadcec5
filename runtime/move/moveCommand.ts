import type { Command } from "commander";
import type { Move } from "./moveToPostgres";
import { announceWait } from "../../sdk/announceWait";
import { print } from "../../sdk/terminal";

/**
 * Adds the command `move-to-postgres` to a program, and returns it.
 * @param plan Loads a configuration file, and lists the local data that its databases replace.
 */
export function addMoveCommand<Options extends { readonly config: string }>(
  program: Command,
  defaultConfig: string,
  plan: (options: Options) => Promise<readonly Move[]>,
): Command {
  return program
    .command("move-to-postgres")
    .description(
      "copy the data in files and SQLite to the configured PostgreSQL databases, while the program is stopped",
    )
    .option("-c, --config <path>", "path of the configuration file", defaultConfig)
    .action(async (options: Options) => {
      const { moveToPostgres } = await import("./moveToPostgres");
      const moving = moveToPostgres(await plan(options), print);
      await announceWait("the data to be copied and verified", moving);
    });
}
