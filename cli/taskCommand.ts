import { Argument, Command, InvalidArgumentError, Option } from "commander";
import type { CatalogParam, CatalogTask } from "./tasks/taskCatalog";

export const NETWORK_CHOICES = "localhost, custom, trial, bscTestnet or bsc";

/** A task's command line. Its values are still text. */
export interface TaskLine {
  readonly task: CatalogTask;
  readonly network: string | undefined;
  readonly values: Readonly<Record<string, string | boolean | readonly string[] | undefined>>;
  readonly showsStackTraces: boolean;
}

/** Rejects a second value, as Hardhat does, because taking either one could send the wrong amount. */
function once(value: string, earlier: string | undefined): string {
  if (earlier !== undefined) throw new InvalidArgumentError("This option was already given.");
  return value;
}

function optionOf({ name, description, defaultValue, isOptional, isFlag }: CatalogParam): Option {
  const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  if (isFlag) {
    // Commander would treat `--no-compile` as the negation of an option `--compile`.
    return Object.assign(new Option(flag, description), { negate: false });
  }
  const suffix = defaultValue === undefined ? "" : ` (default: ${JSON.stringify(defaultValue)})`;
  const text = isOptional ? `${description}${suffix}` : `${description} (required)`;
  return new Option(`${flag} <value>`, text).argParser(once).makeOptionMandatory(!isOptional);
}

function argumentOf({ name, description, isOptional, isVariadic }: CatalogParam): Argument {
  const word = isVariadic ? `${name}...` : name;
  return new Argument(isOptional ? `[${word}]` : `<${word}>`, description);
}

/** Returns the subcommand that parses a task's command line, and then calls `run`. */
export function commandOfTask(task: CatalogTask, run: (line: TaskLine) => Promise<void>): Command {
  const command = new Command(task.name).description(task.description);
  command.option("--network <name>", `${NETWORK_CHOICES} (default: a temporary chain)`, once);
  for (const param of task.options) command.addOption(optionOf(param));
  for (const param of task.positionals) command.addArgument(argumentOf(param));
  command.option("--show-stack-traces", "Print the stack trace of an error");
  return command.action(() => {
    const { network, showStackTraces = false, ...options } = command.opts();
    const positionals = Object.fromEntries(task.positionals.map(({ name }, at) => [name, command.processedArgs[at]]));
    return run({ task, network, values: { ...options, ...positionals }, showsStackTraces: showStackTraces });
  });
}
