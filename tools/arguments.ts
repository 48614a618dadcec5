import { parseArgs } from "node:util";

type Widened<Value> = Value extends boolean ? boolean : Value extends string ? string : number;
type Options<Defaults> = { readonly [Name in keyof Defaults]: Widened<Defaults[Name]> };

/**
 * Parses a command's arguments. If one is invalid, prints the usage and exits with code 1. `--help` prints it too.
 * @param defaults The options and their default values. `false` declares a flag, a string declares a text option, and a
 * number declares a whole-number option, which also accepts `all` for no limit.
 * @param known The allowed positional arguments, or a placeholder such as `<contract>` if the caller checks them. Any
 * number of them can be given.
 */
export function readArguments<Defaults extends Readonly<Record<string, number | boolean | string>>>(
  defaults: Defaults,
  known: readonly string[] | string = [],
): { readonly subjects: readonly string[]; readonly options: Options<Defaults> } {
  const entries = Object.entries(defaults);
  const words = entries.map(([name, value]) =>
    value === false ? `[--${name}]` : `[--${name} ${String(value === "" ? "<text>" : value)}]`,
  );
  if (known.length > 0) words.unshift(`[${[known].flat().join("|")}]`);
  const usage = `arguments: ${words.join(" ")}`;
  if (process.argv.includes("--help")) {
    console.log(usage);
    process.exit(0);
  }
  try {
    const types = entries.map(([name, value]) => [name, { type: value === false ? "boolean" : "string" }] as const);
    const { values, positionals } = parseArgs({ options: Object.fromEntries(types), allowPositionals: true });
    const unknown = typeof known === "string" ? undefined : positionals.find((subject) => !known.includes(subject));
    if (unknown !== undefined) throw new RangeError(`${unknown} is unknown`);
    const given = Object.entries(values).map(([name, value]) => {
      if (typeof value !== "string" || typeof defaults[name] === "string") return [name, value];
      if (!/^(\d+|all)$/.test(value)) throw new RangeError(`--${name} is ${value}: give a whole number`);
      return [name, value === "all" ? Infinity : Number(value)];
    });
    return { subjects: positionals, options: { ...defaults, ...Object.fromEntries(given) } as Options<Defaults> };
  } catch (error) {
    console.error(`${(error as Error).message}\n${usage}`);
    process.exit(1);
  }
}
