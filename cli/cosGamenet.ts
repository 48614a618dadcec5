import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Command } from "commander";
import { BUILD_FOLDER } from "../runtime/installation";
import { VERSION_TEXT } from "../runtime/version";
import { familyHelp, overview } from "./help";
import { PROGRAMS, STUDIO_COMMANDS } from "./programs";
import { commandOfTask, type TaskLine } from "./taskCommand";
import { readCatalog } from "./tasks/taskCatalog";
import { print } from "../sdk/terminal";
import { expectJsonOutput } from "../runtime/jsonOutput";

// Entry point of the npm package's command.

/** Runs another script of the package in this process, so that it receives signals and owns the exit code. */
async function handOver(file: string, args: readonly string[]): Promise<void> {
  const script = join(BUILD_FOLDER, file);
  process.argv = [process.execPath, script, ...args];
  await import(pathToFileURL(script).href);
}

async function runTask(line: TaskLine): Promise<void> {
  const { runTaskLine } = await import("./runTaskLine");
  await runTaskLine(line);
}

async function parseTask(words: readonly string[]): Promise<void> {
  expectJsonOutput();
  const program = new Command("npx cos-gamenet").version(VERSION_TEXT).enablePositionalOptions();
  program.configureHelp({ formatHelp: overview }).showHelpAfterError('Run "npx cos-gamenet --help" for the commands.');
  // These never run here. They are declared so that a misspelled one is suggested.
  for (const name of [...PROGRAMS, ...STUDIO_COMMANDS]) program.command(name);
  for (const task of readCatalog()) program.addCommand(commandOfTask(task, runTask));
  await program.parseAsync(words, { from: "user" });
}

const isTask = (word: string): boolean => readCatalog().some(({ name }) => name === word);
const isHelpFlag = (word: string): boolean => word === "--help" || word === "-h";

async function dispatch(words: readonly string[]): Promise<void> {
  const [word = "help", ...args] = words;
  const [subject, ...others] = args;
  if (PROGRAMS.includes(word)) return handOver(`bin/${word}.js`, args);
  if (STUDIO_COMMANDS.includes(word)) return handOver("sdk/cosGamenet.js", words);
  if (isTask(word)) return parseTask(words);
  // Hardhat also accepts the network before the task's name.
  if (word === "--network" && subject !== undefined && isTask(others[0] ?? "")) {
    return parseTask([...others, word, subject]);
  }
  if (word === "help") {
    if (subject === undefined) return parseTask(["--help"]);
    if (printFamily(subject)) return;
    return dispatch([...args, "--help"]);
  }
  if (args.every(isHelpFlag) && printFamily(word)) return;
  // The word is an option or a mistake. A help flag after it would hide the mistake.
  return parseTask([word]);
}

/** Prints the tasks that have a prefix. Returns false if there are none. */
function printFamily(prefix: string): boolean {
  const help = familyHelp(prefix, readCatalog());
  if (help !== undefined) print(help.trimEnd());
  return help !== undefined;
}

void dispatch(process.argv.slice(2));
