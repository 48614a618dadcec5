import { RelayerError } from "../errors";
import type { ProgramName } from "../hints";
import { misreadBackupWarning, openWithPasswordFile } from "../secrets/misreadPassword";
import { passwordIn, type PasswordFile } from "../secrets/passwordFile";

/**
 * Reads a backup with a typed password or a password file.
 * @param read May be called several times, so it must write nothing before it rejects a wrong password.
 */
export async function withBackupPassword<Result>(
  given: string | PasswordFile,
  program: ProgramName,
  warn: (message: string) => void,
  read: (password: string) => Promise<Result>,
): Promise<Result> {
  if (typeof given === "string") return read(given);
  const opened = await openWithPasswordFile(given, (password) => read(password).catch(unlessWrongPassword));
  if (opened === undefined) {
    const { doubt = "Use the password file that made it." } = passwordIn(given);
    const message = `The password in ${given.path} does not open this backup. ${doubt}`;
    throw new RelayerError("BACKUP_PASSWORD_INVALID", message);
  }
  if (opened.isMisread) warn(misreadBackupWarning(program, given));
  return opened.content;
}

function unlessWrongPassword(error: unknown): undefined {
  if (error instanceof RelayerError && error.code === "BACKUP_PASSWORD_INVALID") return undefined;
  throw error;
}
