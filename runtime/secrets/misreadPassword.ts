import { programCommand, type ProgramName } from "../hints";
import { shellWord } from "../shellWord";
import { passwordIn, type PasswordFile } from "./passwordFile";

// Release 3.0.0 took a whole password file as UTF-8, and removed only the last line end. A byte order mark, further
// lines, outer spaces and undecodable bytes thus became part of the password. What it encrypted must stay readable.

const passwordOfRelease3 = ({ bytes }: PasswordFile): string => bytes.toString("utf8").replace(/\r?\n$/, "");

/** What a password file has opened. */
export interface Opened<Content> {
  readonly content: Content;
  /** True if typing the file's password would not have opened it. */
  readonly isMisread: boolean;
}

/**
 * Opens stored data with the password in a file, or else with the other passwords that the file may have stood for.
 * @param open Resolves to undefined if the password is wrong.
 */
export async function openWithPasswordFile<Content>(
  file: PasswordFile,
  open: (password: string) => Promise<Content | undefined>,
): Promise<Opened<Content> | undefined> {
  const { password, line } = passwordIn(file);
  for (const candidate of new Set([password, line, passwordOfRelease3(file)])) {
    const content = await open(candidate);
    if (content !== undefined) return { content, isMisread: candidate !== password || candidate.includes("\ufffd") };
  }
  return undefined;
}

const misread = (what: string, { path }: PasswordFile): string =>
  `This ${what} opens only if the encoding, extra lines or spaces of ${path} count as part of the password, as they ` +
  "did in release 3.0.0. Typing the password does not open it";

/** Returns the warning for a keystore with a misread password, with the steps that replace that password. */
export function misreadKeystoreWarning(keystore: string, file: PasswordFile): string {
  const path = shellWord(file.path);
  const command = programCommand("relayer", `keys change-password ${shellWord(keystore)} --password-file ${path}`);
  const start = `${misread("keystore", file)}, so do not edit that file yet.`;
  if (passwordIn(file).doubt === undefined) {
    return `${start} To encrypt the key with the password that the file shows, run \`${command} --new-password-file ${path}\`.`;
  }
  return (
    `${start} Run \`${command}\`, and type the password that you meant. Do the same for every keystore that uses ` +
    "the file. Then keep a copy of the file, and replace its content with that password, as one line of UTF-8."
  );
}

/** Returns the warning for a backup with a misread password, with the steps that lead to a backup without one. */
export function misreadBackupWarning(program: ProgramName, file: PasswordFile): string {
  const start = `${misread("backup", file)}, so keep that file unchanged for as long as you keep the backup.`;
  if (passwordIn(file).doubt === undefined) {
    const command = programCommand(program, `backup new.backup --password-file ${shellWord(file.path)}`);
    return `${start} To make a backup with the password that the file shows, run \`${command}\`.`;
  }
  const command = programCommand(program, "backup new.backup --password-file new.password");
  return `${start} Save the password that you meant in new.password, as one line of UTF-8, and run \`${command}\`.`;
}
