import { isDeepStrictEqual } from "node:util";
import type * as z from "zod";
import { alternativesOf, fieldsOf, inputOf, type JsonSchema } from "../jsonSchema";
import { WIDTH, comment, entry, indent, inline } from "./yamlText";

/** A setting can have an `example` next to its description, as in `.meta({ description, example })`. */
interface Setting extends JsonSchema {
  readonly example?: unknown;
}

/** A group of top-level keys under a heading. */
interface Part {
  readonly heading?: string;
  /** If absent, the part has all keys that no other part lists. */
  readonly keys?: readonly string[];
}

/** Decides how an example file arranges a schema's settings. A path is a key, or a section and a key with a dot. */
export interface ExampleLayout {
  readonly schema: z.ZodType;
  readonly introduction: string;
  readonly parts: readonly Part[];
  /** The paths that the file sets. All others are commented out. */
  readonly set: readonly string[];
  /** The path of the signer or sender at which the forms of a key are explained. */
  readonly explainedKey: string;
  readonly omitted?: readonly string[];
  /** The keys that a section shows first. Its other keys follow as tuning. */
  readonly commonKeys?: Readonly<Record<string, readonly string[]>>;
  /** Examples by path, which replace those in the schema. */
  readonly examples?: Readonly<Record<string, unknown>>;
  /** For a section that is a list, the entries after the one that is explained. */
  readonly moreEntries?: Readonly<Record<string, readonly object[]>>;
}

const INSIDE_KEY = /\b(signer|nextSigner|sender)\./;
const RULE = `# ${"=".repeat(WIDTH - 2)}`;
const TUNING = "# --- Tuning. The defaults below suit most sites. ---";
const EMPTY_SECTION = ["# Remove the following line if you add a setting.", "{}"];

const keysOf = (schema: JsonSchema): Readonly<Record<string, Setting>> =>
  alternativesOf(schema.items ?? schema).find(({ properties }) => properties !== undefined)?.properties ?? {};

/** Returns a setting's default. That of an object whose keys have their own is made up of those. */
function defaultOf(setting: Setting): unknown {
  if (!isDeepStrictEqual(setting.default, {})) return setting.default;
  const defaults = Object.entries(keysOf(setting)).filter(([, each]) => each.default !== undefined);
  return Object.fromEntries(defaults.map(([key, each]) => [key, each.default]));
}

/** Returns the example of a setting, which it also has if one of its keys has an example and no default. */
function exampleOf(setting: Setting): unknown {
  if (setting.example !== undefined || !isDeepStrictEqual(setting.default, {})) return setting.example;
  const keys = Object.entries(keysOf(setting));
  if (keys.every(([, each]) => each.example === undefined)) return undefined;
  return Object.fromEntries(keys.map(([key, each]) => [key, each.default ?? each.example]));
}

/** Returns a setting's description, and its default unless the file shows that as the value. */
function explain({ description = "", default: fallback }: Setting, shown: unknown): string {
  const isImplied = fallback === undefined || isDeepStrictEqual(fallback, {}) || isDeepStrictEqual(fallback, shown);
  if (isImplied) return description;
  const sentence = isDeepStrictEqual(fallback, []) ? "Empty by default." : `The default is ${inline(fallback)}.`;
  return `${description} ${sentence}`;
}

/** Writes an example configuration file, which explains each setting with the description in its schema. */
export class ExampleWriter {
  constructor(private readonly layout: ExampleLayout) {}

  text(): string {
    const { schema, introduction, parts } = this.layout;
    const settings = keysOf(inputOf(schema));
    const listed = parts.flatMap(({ keys = [] }) => keys);
    const others = Object.keys(settings).filter((key) => !listed.includes(key));
    const blocks = parts.flatMap(({ heading, keys = others }) => [
      ...(heading === undefined ? [] : [[RULE, ...comment(heading, WIDTH), RULE]]),
      ...keys.map((key) => this.topLevel(key, settings[key] as Setting)),
    ]);
    return `${[comment(introduction, WIDTH), ...blocks].map((lines) => lines.join("\n")).join("\n\n")}\n`;
  }

  /** An object without an example or a default of its own is a section, which has a line for each key. */
  private topLevel(key: string, setting: Setting): readonly string[] {
    const hasValue = setting.example !== undefined || !isDeepStrictEqual(setting.default ?? {}, {});
    const isSection = !hasValue && Object.keys(keysOf(setting)).length > 0;
    if (!isSection) return this.setting(key, setting, this.layout.set.includes(key), WIDTH);
    const body = setting.type === "array" ? this.list(key, setting) : this.section(key, setting, WIDTH - 2);
    return [...comment(setting.description ?? "", WIDTH), `${key}:`, ...indent(body)];
  }

  private section(name: string, schema: Setting, width: number): readonly string[] {
    const { omitted = [], commonKeys = {} } = this.layout;
    const settings = keysOf(schema);
    const keys = Object.keys(settings).filter((key) => !omitted.includes(`${name}.${key}`));
    const common = commonKeys[name] ?? keys;
    const tuning = keys.filter((key) => !common.includes(key));
    const set = this.setKeys(name, settings);
    const linesOf = (key: string) => this.setting(`${name}.${key}`, settings[key] as Setting, set.includes(key), width);
    return [
      ...common.flatMap(linesOf),
      ...(tuning.length === 0 ? [] : ["", TUNING, ...tuning.flatMap(linesOf)]),
      ...(set.length === 0 ? EMPTY_SECTION : []),
    ];
  }

  /** Returns the keys that a section sets. YAML has no empty section, so it sets a default if the layout lists none. */
  private setKeys(name: string, settings: Readonly<Record<string, Setting>>): readonly string[] {
    const listed = Object.keys(settings).filter((key) => this.layout.set.includes(`${name}.${key}`));
    const withDefault = Object.entries(settings).filter(([, each]) => each.default !== undefined && !exampleOf(each));
    return listed.length > 0 ? listed : withDefault.slice(0, 1).map(([key]) => key);
  }

  private list(name: string, schema: Setting): readonly string[] {
    const width = WIDTH - 4;
    const more = (this.layout.moreEntries?.[name] ?? []).map((each) =>
      Object.entries(each).flatMap(([key, value]) => entry(key, value, width)),
    );
    return [this.section(name, schema, width), ...more].flatMap((lines) => {
      const first = lines.findIndex((line) => !line.startsWith("#"));
      return [...lines.slice(0, first), `- ${lines[first]}`, ...indent(lines.slice(first + 1))];
    });
  }

  private setting(path: string, setting: Setting, isSet: boolean, width: number): readonly string[] {
    const key = path.slice(path.indexOf(".") + 1);
    const example = this.layout.examples?.[path] ?? exampleOf(setting);
    const value = example ?? defaultOf(setting);
    if (value === undefined) throw new Error(`The setting ${path} has no default, so give it an example with .meta().`);
    const notes = [explain(setting, value), ...this.items(path, setting, value)].flatMap((text) =>
      comment(text, width),
    );
    if (isSet) return [...notes, ...entry(key, value, width)];
    const prefix = example === undefined ? "# " : "# e.g. ";
    const [first, ...rest] = entry(key, value, width - prefix.length);
    return [...notes, `${prefix}${first}`, ...rest.map((line) => `# ${line}`)];
  }

  /** Explains the keys inside a value that is written on one line. */
  private items(parent: string, setting: Setting, value: unknown): readonly string[] {
    const shown = new Map(Object.entries(value as object));
    return fieldsOf(setting).flatMap(({ path, schema }) => {
      const key = path.replaceAll("[]", "").replace(/^\./, "");
      if (this.isRepeated(parent, key)) return [];
      const example = shown.has(key) ? undefined : (exampleOf(schema) ?? this.layout.examples?.[`${parent}.${key}`]);
      const suffix = example === undefined ? "" : ` An example is ${inline(example)}.`;
      const names = key.split(".");
      return `${"  ".repeat(names.length - 1)}- ${names.at(-1)}: ${explain(schema, shown.get(key))}${suffix}`;
    });
  }

  /** Returns true for a key inside a signer or a sender, unless that is the one whose forms the file explains. */
  private isRepeated(parent: string, key: string): boolean {
    return parent !== this.layout.explainedKey && INSIDE_KEY.test(`${parent}.${key}`);
  }
}
