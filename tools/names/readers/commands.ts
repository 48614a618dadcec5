import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { scripts } from "../../../package.json";
import { COMMANDS } from "../../commands";
import type { DeclaredName } from "../publicName";
import { ROOT } from "../repository";
import { mentions } from "../userDocuments";
import type { CommandLineName } from "./printCommandLine";

/** The entry point and the first arguments of each command line, keyed by what users type. */
type EntryPoints = Readonly<Record<string, readonly string[]>>;

const PROGRAMS: EntryPoints = {
  relayer: ["relayer/cli.ts"],
  site: ["services/cli.ts"],
  "cos-gamenet": ["sdk/command/cosGamenet.ts"],
};

const SCRIPTS_WITH_FLAGS: EntryPoints = {
  "npm run start": ["devnet/start.ts"],
  "npm run trial": ["devnet/trial/trial.ts"],
  "npm run rehearsal": ["devnet/rehearsal/rehearsal.ts"],
};

/** Ends a program that runs instead of parsing its arguments. */
const TIMEOUT_MS = 120_000;

function readCommandLine([command, entryPoint]: readonly [string, readonly string[]]): readonly DeclaredName[] {
  const preloads = ["--require", "tsx/cjs", "--require", join(__dirname, "printCommandLine.ts")];
  const output = execFileSync(process.execPath, [...preloads, ...entryPoint, "--help"], {
    cwd: ROOT,
    encoding: "utf8",
    stdio: "pipe",
    timeout: TIMEOUT_MS,
  });
  const names = JSON.parse(output) as readonly CommandLineName[];
  return names.map(({ isInherited, ...name }) => ({
    ...name,
    text: `${command}${name.text}`,
    isShown: () => isInherited !== true,
  }));
}

/** Reads the subcommands, flags and arguments of the three programs from their parsers. */
export const commandNames = (): readonly DeclaredName[] => Object.entries(PROGRAMS).flatMap(readCommandLine);

function namesOfScript(script: string): readonly DeclaredName[] {
  const text = `npm run ${script}`;
  const spellings = ["start", "test"].includes(script) ? [text, `npm ${script}`] : [text];
  const programs: Readonly<Record<string, object>> = COMMANDS;
  const subjects = Object.keys(programs[script] ?? {});
  const commandLines = Object.entries(SCRIPTS_WITH_FLAGS).filter(([command]) => `${command} `.startsWith(`${text} `));
  return [
    { text, isShown: (documents) => spellings.some((spelling) => mentions(spelling)(documents)) },
    ...subjects.map((subject) => ({ text: `${text} ${subject}`, isShown: mentions(`${text} -- ${subject}`) })),
    ...commandLines.flatMap(readCommandLine),
  ];
}

/** Reads the scripts of `package.json`, their subjects, and the flags of those that run a network. */
export const scriptNames = (): readonly DeclaredName[] => Object.keys(scripts).flatMap(namesOfScript);
