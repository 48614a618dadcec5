import { writeFileSync } from "node:fs";
import { Command, type Option } from "commander";
import type { PublicName } from "../publicName";

// Loaded before a program's entry point. When the program is about to parse its arguments, this prints what it accepts
// as JSON and exits, so the program never acts. `--help` would not say which flags are required.

/** A subcommand, a flag or an argument. Its text starts with a space, and leaves out the program's name. */
export interface CommandLineName extends PublicName {
  /** True for a flag that a subcommand accepts because an outer command declares it. */
  readonly isInherited?: boolean;
}

function namesOfOption(words: string, option: Option): readonly CommandLineName[] {
  const { long, short, mandatory, defaultValue, argChoices = [] } = option;
  const flag = `${words} ${long ?? short}`;
  return [
    { text: flag, isRequired: mandatory && defaultValue === undefined },
    ...(long !== undefined && short !== undefined ? [{ text: `${words} ${short}` }] : []),
    ...argChoices.map((choice) => ({ text: `${flag}=${choice}` })),
  ];
}

function namesOfCommand(words: string, command: Command, outerOptions: readonly Option[]): readonly CommandLineName[] {
  const positionals = command.registeredArguments.map((argument, index) => ({
    text: `${words} <${argument.name()}>`,
    isRequired: argument.required,
    position: index + 1,
  }));
  const inherited = outerOptions.flatMap((option) => namesOfOption(words, option));
  const options = [...outerOptions, ...command.options];
  const subcommands = command.commands.flatMap((inner) =>
    [inner.name(), ...inner.aliases()].flatMap((name) => namesOfCommand(`${words} ${name}`, inner, options)),
  );
  return [
    { text: words },
    ...positionals,
    ...command.options.flatMap((option) => namesOfOption(words, option)),
    ...inherited.map((name) => ({ ...name, isInherited: true })),
    ...subcommands,
  ];
}

function printAndExit(names: readonly CommandLineName[]): never {
  writeFileSync(process.stdout.fd, JSON.stringify(names));
  process.exit(0);
}

function printCommand(this: Command): never {
  return printAndExit(namesOfCommand("", this, []));
}

Command.prototype.parse = printCommand;
Command.prototype.parseAsync = printCommand;
