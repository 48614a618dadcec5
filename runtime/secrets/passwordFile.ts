import { decodeText } from "../../protocol/input/decodeText";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { requireDecoded } from "../../protocol/input/text";
import { fileProblem, readUserFile } from "../../sdk/store/userFile";
import { RelayerError, type RelayerErrorCode } from "../errors";
import { linesOf } from "../../protocol/input/lines";

/** The content of a password file. It is read only once, because its path may be that of a pipe. */
export interface PasswordFile {
  readonly path: string;
  readonly bytes: Buffer;
}

/** The code under which a problem with a password is reported. */
export type PasswordErrorCode = Extract<RelayerErrorCode, "KEYSTORE_INVALID" | "BACKUP_PASSWORD_INVALID">;

/** What a password file says. A password is never passed through `cleanText`, which would change its characters. */
export interface PasswordReading {
  /** The first line that is not blank, exactly as it is written. */
  readonly line: string;
  /** That line as a person would type it, without invisible characters and outer spaces. */
  readonly password: string;
  /** Why the user may have meant another password, with the file's path and the remedy. */
  readonly doubt: string | undefined;
}

const INVISIBLE = /(?!\t)[\p{Cc}\p{Cf}]/gu;

const visiblePart = (line: string): string => line.replace(INVISIBLE, "").trim();

/** Returns the path at which `init` keeps a keystore's password. */
export const passwordFileOf = (keystore: string): string => `${keystore.replace(/\.json$/, "")}.password`;

/** Reads the file that holds the password of a keystore or a backup. */
export function readPasswordFile(path: string, code: PasswordErrorCode): PasswordFile {
  try {
    return { path, bytes: readUserFile(path, "secret") };
  } catch (cause) {
    const message = `The password file ${path}: ${fileProblem(cause)}`;
    throw new RelayerError(code, message, { context: { path }, cause });
  }
}

/** Finds the password in a file. Its encoding, its line ends and its blank lines do not matter. */
export function passwordIn({ path, bytes }: PasswordFile): PasswordReading {
  const lines = linesOf(decodeText(bytes));
  const [first, second] = lines.flatMap((line, index) => (visiblePart(line) === "" ? [] : [index]));
  if (first === undefined) return { line: "", password: "", doubt: `${path} is empty. Write the password in it.` };
  const line = lines[first] ?? "";
  const password = visiblePart(line);
  const problem = problemOf(line);
  if (problem !== undefined) return { line, password, doubt: `${path}, line ${first + 1}: ${problem}` };
  if (second === undefined) return { line, password, doubt: undefined };
  const doubt = `${path}, line ${second + 1}: a password file has only one line of text. Remove the others.`;
  return { line, password, doubt };
}

function problemOf(line: string): string | undefined {
  const decoded = tryParse(() => requireDecoded(line));
  if (decoded instanceof InputError) return decoded.message;
  if (line !== line.trim()) return "the password starts or ends with a space, which is easy to miss. Remove it.";
  if (line !== visiblePart(line)) return "the password contains an invisible character. Type the line again.";
  return undefined;
}

/** Reads the password with which to encrypt something. It throws unless typing that password gives the same result. */
export function readNewPassword(path: string, code: PasswordErrorCode): string {
  const { password, doubt } = passwordIn(readPasswordFile(path, code));
  if (doubt === undefined) return password;
  const caution = "If the file already opens a keystore or a backup, keep a copy of it as it is.";
  throw new RelayerError(code, `${doubt} ${caution}`, { context: { path } });
}
