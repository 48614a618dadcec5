import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { differences } from "./differences";
import { abiOf, type Compiled } from "./views";

const FOLDER = "protocol/abi";
const ROOT = resolve(__dirname, "../..", FOLDER);
const ENTRY = /^ {2}"(.*)",$/gm;

/**
 * Writes the ABI of each contract into a module of its own, so that programs run without a build and a browser loads only what
 * it uses. With `check` nothing is written. True if all were as before.
 */
export function snapshotAbi(contracts: readonly Compiled[], check: boolean): boolean {
  const now = Object.fromEntries(contracts.map((contract) => [contract.name, abiOf(contract)]));
  const files = new Map(contracts.map(({ name }) => [`${camelCase(name)}.ts`, name]));
  const present = existsSync(ROOT) ? readdirSync(ROOT) : [];
  const before = Object.fromEntries(
    present.map((file) => [files.get(file) ?? file, entriesOf(readFileSync(join(ROOT, file), "utf8"))]),
  );
  const changed = differences(before, now);
  for (const line of changed) console.log(`${FOLDER}: ${line}`);
  if (changed.length === 0) console.log(`${FOLDER}: ${contracts.length} contracts, as before`);
  if (!check) {
    mkdirSync(ROOT, { recursive: true });
    for (const file of present.filter((one) => !files.has(one))) rmSync(join(ROOT, file));
    for (const [file, name] of files) writeFileSync(join(ROOT, file), abiModule(name, now[name] ?? []));
  }
  return changed.length === 0;
}

/** The module's text, as the formatter would have it. */
export function abiModule(name: string, entries: readonly string[]): string {
  return [
    "// Written by `npm run snapshot` from the build.",
    'import { Interface } from "ethers";',
    "",
    `export const ${constantCase(name)} = new Interface([`,
    ...entries.map((entry) => `  "${entry}",`),
    "]);",
    "",
  ].join("\n");
}

function entriesOf(text: string): readonly string[] {
  return Array.from(text.matchAll(ENTRY), ([, entry = ""]) => entry);
}

/** `COSStaking` is two words, `GameEngine` too. */
const wordsOf = (name: string): readonly string[] => name.match(/[A-Z]+(?![a-z])|[A-Z][a-z]+/g) ?? [name];

const constantCase = (name: string): string => wordsOf(name).join("_").toUpperCase();

function camelCase(name: string): string {
  const [first = "", ...others] = wordsOf(name);
  return [first.toLowerCase(), ...others].join("");
}
