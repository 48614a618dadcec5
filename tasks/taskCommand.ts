import type { TaskDefinition } from "hardhat/types";
import type { Command } from "../sdk/records/commandRecord";
import { shellWord } from "../runtime/shellWord";

/** The parameters that do not change what a task sends from an account, or that name a place it can be run from. */
const INCIDENTAL: ReadonlySet<string> = new Set([
  "deployment",
  "from",
  "noCompile",
  "nonce",
  "quiet",
  "sequencer",
  "timeout",
  "wait",
  "yes",
]);

const flagOf = (name: string): string => `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/** Gives the usual spellings of one address or amount the same form. */
function normalized(value: string): string {
  if (/^0x[\da-f]*$/i.test(value)) return value.toLowerCase();
  return /^\d+\.\d+$/.test(value) ? value.replace(/\.?0*$/, "") : value;
}

/** Describes a run of a task, so that a later run with the same arguments finds its record. */
export function commandOf(task: TaskDefinition, args: Readonly<Record<string, unknown>>): Command {
  const { name: taskName, paramDefinitions, positionalParamDefinitions } = task;
  const params = [...Object.values(paramDefinitions), ...positionalParamDefinitions];
  const words = [taskName];
  const identity: unknown[] = [taskName];
  for (const { name, defaultValue, isFlag } of params) {
    const value = args[name] ?? defaultValue;
    if (INCIDENTAL.has(name) || value === defaultValue) continue;
    const texts = [value].flat().map(String);
    if (name in paramDefinitions) words.push(flagOf(name));
    if (!isFlag) words.push(...texts.map(shellWord));
    identity.push([name, texts.map(normalized)]);
  }
  return { line: words.join(" "), identity: JSON.stringify(identity) };
}
