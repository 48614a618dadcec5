import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createIgnoredFolder } from "../sdk/store/gitIgnore";

/**
 * Writes environment variables to `environment.sh`, so that another terminal can source them. Returns the file's path.
 * @param directory A network's own folder, all of which Git then ignores.
 */
export function writeEnvironment(directory: string, variables: Readonly<Record<string, string>>): string {
  const quoted = (value: string): string => `'${value.replaceAll("'", `'\\''`)}'`;
  const lines = Object.entries(variables).map(([key, value]) => `export ${key}=${quoted(value)}\n`);
  const file = join(directory, "environment.sh");
  // The variables may include private keys.
  createIgnoredFolder(directory);
  writeFileSync(file, lines.join(""), { mode: 0o600 });
  return file;
}

/** Reads the variables that {@link writeEnvironment} wrote to a folder. Returns undefined if the file is not there. */
export function readEnvironment(directory: string): Readonly<Record<string, string>> | undefined {
  const file = join(directory, "environment.sh");
  if (!existsSync(file)) return undefined;
  const lines = readFileSync(file, "utf8").matchAll(/^export (\w+)='(.*)'$/gm);
  return Object.fromEntries(lines.map(([, key = "", value = ""]) => [key, value.replaceAll(`'\\''`, "'")]));
}
