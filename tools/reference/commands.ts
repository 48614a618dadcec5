import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import type { ParamDefinition, TaskDefinition } from "hardhat/types";
import { builtProgram } from "../build/targets.cjs";
import { capital, code, fenced, pageOf, type Pages } from "../docs/blocks";

const sentence = (text = ""): string => (text === "" || /[.!?]$/.test(text) ? capital(text) : `${capital(text)}.`);

/** Returns the command-line flag of a task's parameter. */
export const flagOf = (name: string): string => `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

function parameterItem(usage: string, { description, defaultValue, isFlag }: ParamDefinition<unknown>): string {
  const shown = String(defaultValue ?? "");
  return `- ${code(usage)}: ${sentence(description)}${isFlag || shown === "" ? "" : ` Default: ${code(shown)}.`}`;
}

function taskSection({ name, description, paramDefinitions, positionalParamDefinitions }: TaskDefinition) {
  const options = Object.values(paramDefinitions).map((parameter) => ({
    parameter,
    usage: `${flagOf(parameter.name)}${parameter.isFlag ? "" : ` <${parameter.type.name}>`}`,
  }));
  const positionals = positionalParamDefinitions.map((parameter) => ({
    parameter,
    usage: `<${parameter.name}${parameter.isVariadic ? "..." : ""}>`,
  }));
  const all = [...options, ...positionals];
  const required = all.filter(({ parameter }) => !parameter.isOptional).map(({ usage }) => usage);
  return [
    `### ${name}`,
    sentence(description),
    code(["npx hardhat", name, ...required].join(" ")),
    ...(all.length === 0 ? [] : [all.map(({ usage, parameter }) => parameterItem(usage, parameter)).join("\n")]),
  ];
}

/** Generates the page of the Hardhat tasks, grouped by the part of their names before the colon. */
export function tasksPage(tasks: readonly TaskDefinition[]): string {
  const groupOf = ({ name }: TaskDefinition): string => (name.includes(":") ? `${name.split(":")[0]} tasks` : "");
  const shown = tasks.filter(({ isSubtask }) => !isSubtask).sort((a, b) => a.name.localeCompare(b.name, "en"));
  return pageOf([
    "# Hardhat tasks",
    "Run a task from the root of the repository, and select the chain with `--network`. Each usage line shows the " +
      "required parameters, and the list below it describes all of them. `npx hardhat help <task>` prints the same.",
    ...[...new Set(shown.map(groupOf))]
      .sort()
      .flatMap((group) => [
        `## ${group === "" ? "General tasks" : group}`,
        ...shown.filter((task) => groupOf(task) === group).flatMap(taskSection),
      ]),
  ]);
}

/** Returns a section with the help of a command, followed by the sections of its subcommands. */
function helpSections(nodeArguments: readonly string[], words: readonly string[]): readonly string[] {
  const help = execFileSync(process.execPath, [...nodeArguments, ...words.slice(1), "--help"], { encoding: "utf8" });
  const [, listed = ""] = help.split(/^Commands:$/m);
  const subcommands = Array.from(listed.match(/(?<=^ {2})[\w-]+/gm) ?? []).filter((name) => name !== "help");
  return [
    ...(words.length > 1 ? [`## ${words.join(" ")}`] : []),
    fenced("text", help),
    ...subcommands.flatMap((name) => helpSections(nodeArguments, [...words, name])),
  ];
}

/** Generates a page for each command-line program from its own `--help` output. */
export async function programPages(): Promise<Pages> {
  const programs = {
    relayer: {
      usage: "Run the validator's program with `npm run relayer -- <command>`.",
      nodeArguments: [await builtProgram("relayer")],
    },
    site: {
      usage: "Run the services of a public site with `npm run site -- <command>`.",
      nodeArguments: [await builtProgram("site")],
    },
    "cos-gamenet": {
      usage: "The SDK package installs this command. Run it in a game's folder with `npx cos-gamenet <command>`.",
      nodeArguments: ["--require", "tsx/cjs", resolve(__dirname, "../../sdk/command/cosGamenet.ts")],
    },
  };
  return new Map(
    Object.entries(programs).map(([name, { usage, nodeArguments }]) => [
      `commands/${name}.md`,
      pageOf([`# The ${name} command`, usage, ...helpSections(nodeArguments, [name])]),
    ]),
  );
}
