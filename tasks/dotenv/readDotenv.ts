import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { DeploymentError } from "../../deploy/deploymentError";
import { EnvironmentReader, type Environment } from "../../deploy/parameters/environment";
import { parseId } from "../../protocol/input/amount";
import { InputError, tryParse } from "../../protocol/input/inputError";
import { parsePrivateKey } from "../../protocol/input/privateKey";
import { variableValue } from "../../protocol/input/variable";
import { PRODUCT_FOLDER } from "../../runtime/installation";
import { parseGasPrice } from "../../sdk/chain/gasPrice";
import { oneLine } from "../../sdk/printable";
import { readUserText } from "../../sdk/store/userFile";
import { printError } from "../../sdk/terminal";
import { assignedValue } from "./assignedValue";
import { assignmentsIn, type Assignment, type RejectLine } from "./assignments";
import { IGNORE_DOTENV_SETTING } from "./ignoreDotenv";
import { isMisspelling, resemblesRpcVariable } from "./misspelling";

type Variables = Readonly<Record<string, string>>;

const FILE = ".env";

/** The documented variables that only a shell can set. */
const SHELL_ONLY: readonly string[] = [IGNORE_DOTENV_SETTING, "REPORT_GAS", "SOLIDITY_COVERAGE"];

/** The variables that choose the signer. If the shell chooses one, the file cannot add another. */
const SIGNERS: readonly string[] = ["SIGNER_RPC", "KEYSTORE", "DEPLOYER_KEY"];

/** Other tools use these names with other meanings, so a wrong value is reported with its place in the file. */
const PARSERS: Readonly<Record<string, (text: string) => unknown>> = {
  CUSTOM_CHAIN_ID: parseId,
  DEPLOYER_KEY: parsePrivateKey,
  GAS_PRICE: parseGasPrice,
};

/** Returns the names that the file may set, which are those in its example. A test compares them with the code. */
function productVariables(): readonly string[] {
  const example = readFileSync(join(PRODUCT_FOLDER, `${FILE}.example`), "utf8");
  return Object.keys(parseEnv(example)).filter((name) => !SHELL_ONLY.includes(name));
}

function textOf(file: string): string | undefined {
  try {
    return readUserText(file, "secret");
  } catch (cause) {
    if (cause instanceof InputError) throw new DeploymentError(`${file}: ${cause.message}`, { cause });
    const { code } = cause as NodeJS.ErrnoException;
    // Python's virtual environments are often folders of this name.
    if (code === "ENOENT" || code === "EISDIR") return undefined;
    const remedy = `Check its permissions, or set ${IGNORE_DOTENV_SETTING}=true.`;
    throw new DeploymentError(`${file} cannot be read (${code}). ${remedy}`, { cause });
  }
}

function checkedValue({ name, written }: Assignment): string | undefined {
  const value = assignedValue(written);
  if (value !== undefined) PARSERS[name]?.(value);
  return value;
}

/** A value may follow an empty line of the same name, as it does when someone appends to a copy of the example. */
function valuesOf(assignments: readonly Assignment[], reject: RejectLine): Variables {
  const found = new Map<string, { readonly line: number; readonly value: string }>();
  for (const assignment of assignments) {
    const { line, name } = assignment;
    const value = tryParse(() => checkedValue(assignment));
    if (value instanceof InputError) return reject(line, `${name}: ${value.message}`);
    const earlier = found.get(name);
    if (earlier !== undefined && earlier.value !== value) {
      reject(line, `${name} has another value on line ${earlier.line}. Remove one of the two lines.`);
    }
    if (value !== undefined) found.set(name, { line, value });
  }
  return Object.fromEntries(Array.from(found, ([name, { value }]) => [name, value]));
}

/**
 * Returns the product's variables that a folder's `.env` sets and `shell` does not. It returns none if `shell` says to
 * ignore the file. The values of other tools, and those that the shell overrides, are not examined.
 *
 * @throws DeploymentError with the line and the cause, if the file could be misread.
 */
export function readDotenv(folder: string, shell: Environment, warn: (line: string) => void = printError): Variables {
  if (new EnvironmentReader(shell).flag(IGNORE_DOTENV_SETTING, false)) return {};
  const file = join(folder, FILE);
  const text = textOf(file);
  if (text === undefined) return {};
  const at = (line: number, message: string): string => `${oneLine(file)}, line ${line}: ${message}`;
  const reject: RejectLine = (line, cause) => {
    throw new DeploymentError(at(line, cause));
  };

  const ours = productVariables();
  const isInShell = (name: string): boolean => variableValue(shell[name]) !== undefined;
  const overridden = SIGNERS.some(isInShell) ? SIGNERS : [];
  const wanted = ours.filter((name) => !isInShell(name) && !overridden.includes(name));
  const assignments = assignmentsIn(text, ours, reject);
  const used = assignments.filter(({ name }) => wanted.includes(name));
  const values = valuesOf(used, reject);

  const unset = wanted.filter((name) => values[name] === undefined);
  const others = assignments.filter(({ name, written }) => !ours.includes(name) && written.trim() !== "");
  for (const { line, name } of others) {
    const meant = unset.find((known) => isMisspelling(name, known));
    if (meant !== undefined) {
      const remedy = `Correct it. If it belongs to another tool, set ${meant} too, or move the line elsewhere.`;
      reject(line, `${name} looks like a misspelling of ${meant}. ${remedy}`);
    }
    const rpc = unset.find((known) => resemblesRpcVariable(name, known));
    if (rpc !== undefined) warn(at(line, `tasks do not read ${name}. Without ${rpc}, they use a public endpoint.`));
  }
  return values;
}
