import type { Command } from "commander";
import { RelayerError, describeError } from "../errors";
import { readNewPassword, readPasswordFile, type PasswordFile } from "../secrets/passwordFile";
import { askNewPassword, terminalPrompt, type Prompt } from "../secrets/passwordPrompt";
import { withBackupPassword } from "./backupPassword";
import type { BackupPlan } from "./createBackup";
import { announceWait } from "../../sdk/announceWait";
import { print, printError } from "../../sdk/terminal";

const INVALID = "BACKUP_PASSWORD_INVALID";
const QUESTION = "Backup password: ";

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
      const password = await newPassword(passwordFile);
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
      const given = await givenPassword(passwordFile);
      let choices: BackupPlan["choices"];
      const itemsOf = async (path: string): Promise<BackupPlan["items"]> => {
        const target = await plan(path);
        ({ choices } = target);
        return target.items;
      };
      const options = { program: name, config, itemsOf, localOnly, keepExisting };
      const { checkBackup, restoreBackup } = await import("./restoreBackup");
      const { recordRemoteStores } = await import("./storeChoice");
      await report("FILE_UNUSABLE", async (signal) => {
        const warn = (message: string): void => printError(`! ${message}`);
        const open = check ? checkBackup : restoreBackup;
        const lines = await withBackupPassword(given, name, warn, (password) =>
          open(file, { ...options, password, signal }),
        );
        if (check) return lines;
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

function requirePrompt(): Prompt {
  const prompt = terminalPrompt();
  if (prompt !== undefined) return prompt;
  throw new RelayerError(INVALID, "Cannot prompt for the password without a terminal. Pass --password-file.");
}

async function newPassword(file: string | undefined): Promise<string> {
  return file === undefined ? askNewPassword(requirePrompt(), QUESTION, INVALID) : readNewPassword(file, INVALID);
}

async function givenPassword(file: string | undefined): Promise<string | PasswordFile> {
  return file === undefined ? requirePrompt()(QUESTION) : readPasswordFile(file, INVALID);
}
