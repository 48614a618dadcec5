import { readFileSync } from "node:fs";
import type { Command } from "commander";
import { terminalPrompt } from "../config/keystore";
import { RelayerError, describeError } from "../errors";
import type { BackupPlan } from "./createBackup";
import { announceWait } from "../../sdk/announceWait";
import { print, printError } from "../../sdk/terminal";

/** The parts of `backup` and `restore` that differ between the relayer and the site. */
export interface BackedUpProgram {
  readonly name: BackupPlan["program"];
  /** Loads a configuration file, and lists the data that belongs to it. */
  readonly plan: (config: string) => Promise<BackupPlan>;
  /** Runs after a restore, with the path of the restored configuration file. */
  readonly restored?: (config: string) => Promise<void>;
}

interface Options {
  readonly config: string;
  readonly passwordFile?: string;
  readonly localOnly?: true;
  readonly keepExisting?: true;
  readonly check?: true;
}

/** Adds the commands `backup` and `restore` to a program. */
export function addBackupCommands(program: Command, { name, plan, restored }: BackedUpProgram): void {
  const add = (command: string, config: string): Command =>
    program
      .command(command)
      .option("-c, --config <path>", config, `${name}.yaml`)
      .option("--password-file <path>", "file that contains the backup's password (default: prompt for it)");

  add("backup", "path of the configuration file")
    .description("write an encrypted backup of the configuration, keys and data, even while the program runs")
    .argument("<file>", "path of the new backup (an existing file is never overwritten)")
    .option("--local-only", "leave out PostgreSQL and S3")
    .action(async (file: string, { config, passwordFile, localOnly }: Options) => {
      const planned = await plan(config);
      const password = await passwordOf(passwordFile, true);
      const { createBackup } = await import("./createBackup");
      await report("BACKUP_FAILED", (signal) => createBackup(planned, file, { password, localOnly, signal }));
    });

  add("restore", "path at which to restore the configuration file, with everything else in its folder")
    .description("verify a backup and restore it, without overwriting any data")
    .argument("<file>", "path of the backup")
    .option("--check", "only verify the backup")
    .option("--local-only", "restore only the files, without connecting to PostgreSQL or S3")
    .option("--keep-existing", "keep a configuration file, database or bucket that differs, and restore the rest")
    .action(async (file: string, { config, passwordFile, check, localOnly, keepExisting }: Options) => {
      const password = await passwordOf(passwordFile, false);
      let choices: BackupPlan["choices"];
      const itemsOf = async (path: string): Promise<BackupPlan["items"]> => {
        const target = await plan(path);
        ({ choices } = target);
        return target.items;
      };
      const options = { program: name, config, password, itemsOf, localOnly, keepExisting };
      const { checkBackup, restoreBackup } = await import("./restoreBackup");
      const { recordRemoteStores } = await import("./storeChoice");
      await report("FILE_UNUSABLE", async (signal) => {
        if (check) return checkBackup(file, { ...options, signal });
        const lines = await restoreBackup(file, { ...options, signal });
        // The restored records name the stores that the backup was made from.
        await recordRemoteStores(choices ?? [], {
          warn: (_context: unknown, message?: string) => printError(`! ${message}`),
        });
        await restored?.(config);
        return lines;
      });
    });
}

/**
 * Prints the lines that `work` returns. SIGINT and SIGTERM abort it, so that it can delete its temporary files.
 * @param code The code under which an interruption or an error of the file system is reported.
 */
async function report(
  code: "BACKUP_FAILED" | "FILE_UNUSABLE",
  work: (signal: AbortSignal) => Promise<readonly string[]>,
): Promise<void> {
  const stop = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => stop.abort());
  try {
    const lines = await announceWait(
      code === "BACKUP_FAILED" ? "the backup to be written" : "the backup to be read",
      work(stop.signal),
    );
    print(lines.join("\n"));
  } catch (cause) {
    if (stop.signal.aborted) throw new RelayerError(code, "The command was interrupted. Run it again.", { cause });
    if ((cause as NodeJS.ErrnoException).syscall === undefined) throw cause;
    const remedy = "Check the free disk space and the permissions, and run the command again.";
    throw new RelayerError(code, `${describeError(cause)}. ${remedy}`, { cause });
  }
}

async function passwordOf(file: string | undefined, isNew: boolean): Promise<string> {
  const invalid = (message: string, cause?: unknown) => new RelayerError("BACKUP_PASSWORD_INVALID", message, { cause });
  if (file !== undefined) {
    try {
      return readFileSync(file, "utf8").replace(/\r?\n$/, "");
    } catch (error) {
      throw invalid(`The password file ${file} cannot be read. Check the path in --password-file.`, error);
    }
  }
  const prompt = terminalPrompt();
  if (prompt === undefined) throw invalid("Cannot prompt for the password without a terminal. Pass --password-file.");
  const password = await prompt("Backup password: ");
  if (isNew && password !== (await prompt("Repeat password: "))) {
    throw invalid("The passwords do not match. Run the command again.");
  }
  return password;
}
