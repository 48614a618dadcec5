import type { TaskDefinition } from "hardhat/types";
import type { Command } from "../sdk/records/commandRecord";
import { shellWord } from "../runtime/shellWord";
import { basename } from "node:path";
import { formatUnits } from "ethers";
import { parseAmount } from "../protocol/input/amount";
import { InputError, tryParse } from "../protocol/input/inputError";
import { cleanText } from "../protocol/input/text";

/** The parameters that do not change what a task sends. Some are URLs with API keys, so none of them is stored. */
const INCIDENTAL: ReadonlySet<string> = new Set(
  [
    ["dryRun", "from", "json", "nonce", "noCompile", "quiet", "timeout", "wait", "yes"],
    ["deployment", "otherDeployment", "passwordFile"],
    ["homeRpc", "node", "peerUrls", "rpc", "rpcUrls", "sequencer", "source", "target"],
    ["skipSpeedCheck", "unchecked", "untried", "withoutLogs"],
  ].flat(),
);
/** Matches the description of a parameter that names a file. */
const NAMES_FILE = /^(Path|(\w+ )?file)\b/i;
/** The parameters that take an amount. In others, `1,5` and `1,50` may be lists. */
const AMOUNT = /^(amount|budget|cap|ceiling|cos|daily|fee|limit|percent|price|reserve|stake)$/;
const DECIMALS = 18;

const flagOf = (name: string): string => `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/** Gives the usual spellings of one address or amount the same form. */
function normalized(name: string, value: string): string {
  if (/^0x[\da-f]*$/i.test(value)) return value.toLowerCase();
  if (!AMOUNT.test(name)) return value;
  const symbol = /[A-Z]{2,}$/.exec(cleanText(value))?.[0];
  const amount = tryParse(() => parseAmount(value, { decimals: DECIMALS, symbol }));
  return amount instanceof InputError ? cleanText(value) : formatUnits(amount, DECIMALS).replace(/\.0$/, "");
}

/** Describes a run of a task, so that a later run with the same arguments finds its record. */
export function commandOf(task: TaskDefinition, args: Readonly<Record<string, unknown>>): Command {
  const { name: taskName, paramDefinitions, positionalParamDefinitions } = task;
  const params = [...Object.values(paramDefinitions), ...positionalParamDefinitions];
  const words = [taskName];
  const identity: unknown[] = [taskName];
  for (const { name, defaultValue, isFlag, description = "" } of params) {
    const value = args[name] ?? defaultValue;
    if (INCIDENTAL.has(name) || value === defaultValue) continue;
    const texts = [value].flat().map(String);
    if (name in paramDefinitions) words.push(flagOf(name));
    if (!isFlag) words.push(...texts.map(shellWord));
    // A file's path depends on the working directory. If another file has the same name, the replay notices it.
    identity.push([
      name,
      texts.map((text) => (NAMES_FILE.test(description) ? basename(text) : normalized(name, text))),
    ]);
  }
  return { line: words.join(" "), identity: JSON.stringify(identity) };
}
