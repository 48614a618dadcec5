import { expect } from "chai";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import * as z from "zod";
import { documentSchema } from "../../../relayer/config/configSchema";

/** Matches a comment that is a key with its value, not a sentence. */
const COMMENTED_KEY = /^(\s*)# (\s*)([a-zA-Z]+:(?: .*)?)$/;

interface JsonSchema {
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly items?: JsonSchema;
  readonly prefixItems?: readonly JsonSchema[];
  readonly anyOf?: readonly JsonSchema[];
  readonly default?: unknown;
}

const read = (path: string): string => readFileSync(join(__dirname, "../../..", path), "utf8");

const text = read("relayer/config.example.yaml").replaceAll("# e.g. ", "# ");
const siteText = read("services/config.example.yaml").replaceAll("# e.g. ", "# ");
/** The specification's example of the sequencer keys that a site does not have. */
const specText =
  /### Sequencer settings\n[^#]*```yaml\n(.*?)```/s.exec(read("docs/specification/relayer.md"))?.[1] ?? "";
const SPEC_KEYS = /^(roles\.sequencer|rollup\.sequencer(\.(directory|origin|wagers))?)$/;

/** Returns the example that must document a key, and the key's path in that example. */
function placeOf(path: readonly string[]): { readonly source: string; readonly path: readonly string[] } {
  const name = path.join(".");
  if (SPEC_KEYS.test(name)) return { source: specText, path };
  if (name.startsWith("rollup.sequencer.")) return { source: siteText, path: path.slice(1) };
  return { source: name === "chains.maxBlobGasPriceGwei" ? siteText : text, path };
}

/** An example with every commented-out key enabled; comments inside such a block stay comments. */
function uncommented(source: string): unknown {
  // An empty section is written as `{}`, which cannot follow a key.
  const lines = source
    .replaceAll(/^ +\{\}$/gm, "")
    .split("\n")
    .map((line) => {
      const [, indent = "", more = "", rest] = COMMENTED_KEY.exec(line) ?? [];
      return rest === undefined ? line : `${indent}${more}${rest}`;
    });
  return parse(lines.join("\n"));
}

/** Every key of a schema, by its path; keys of one branch of several are alternatives. */
function keysOf(schema: JsonSchema, at: readonly string[] = [], isAlternative = false): readonly Key[] {
  const own = Object.entries(schema.properties ?? {}).flatMap(([name, property]) => [
    { path: [...at, name], isAlternative, default: property.default },
    ...keysOf(property, [...at, name], isAlternative),
  ]);
  const items = schema.items === undefined ? [] : keysOf(schema.items, at, isAlternative);
  return [...own, ...items, ...(schema.anyOf ?? []).flatMap((branch) => keysOf(branch, at, true))];
}

interface Key {
  readonly path: readonly string[];
  readonly isAlternative: boolean;
  readonly default: unknown;
}

/** The values at a path, through any element of the lists on the way. */
function found(value: unknown, path: readonly string[]): readonly unknown[] {
  const [name, ...rest] = path;
  if (name === undefined) return [value];
  if (Array.isArray(value)) return value.flatMap((each) => found(each, path));
  if (typeof value !== "object" || value === null || !(name in value)) return [];
  return found((value as Readonly<Record<string, unknown>>)[name], rest);
}

describe("relayer/config.example.yaml", () => {
  const schema = z.toJSONSchema(documentSchema, { io: "input", unrepresentable: "any" }) as JsonSchema;
  const keys = keysOf(schema);

  it("contains every key of the configuration schema, either set or commented out", () => {
    expect(keys.length).to.be.greaterThan(60);
    const missing = keys
      .filter((key) => {
        const { source, path } = placeOf(key.path);
        return key.isAlternative ? !source.includes(`${path.at(-1)}:`) : found(uncommented(source), path).length === 0;
      })
      .map(({ path }) => path.join("."));
    expect(missing).to.deep.equal([]);
  });

  it("omits the sequencer's settings, which the site's example configuration and the specification document instead", () => {
    const example = uncommented(text);
    const repeated = keys.filter(({ path }) => placeOf(path).source !== text && found(example, path).length > 0);
    expect(repeated.map(({ path }) => path.join("."))).to.deep.equal([]);
  });

  it("has an explanatory comment above every key or its enclosing block", () => {
    const isComment = (line: string): boolean => line.trim().startsWith("#") && !COMMENTED_KEY.test(line);
    const unexplained = keys.filter(({ path }) => {
      const lines = placeOf(path).source.split("\n");
      const name = path.at(-1) ?? "";
      const at = lines.findIndex((line) => new RegExp(`(^|[\\s#{,-])${name}:`).test(line));
      const above = lines.slice(0, at + 1).reverse();
      const block = above.findIndex((line) => line.trim() === "");
      return !above.slice(0, block < 0 ? undefined : block).some(isComment);
    });
    expect(unexplained.map(({ path }) => path.join("."))).to.deep.equal([]);
  });

  it("shows the schema's default value for each commented-out key outside the rollup section", () => {
    const example = uncommented(text);
    const commented = new Set(
      text.split("\n").flatMap((line) => {
        const [, , , rest = ""] = COMMENTED_KEY.exec(line) ?? [];
        return rest === "" ? [] : [rest.split(":")[0] ?? ""];
      }),
    );
    const wrong = keys
      .filter(({ path, isAlternative, default: value }) => {
        if (placeOf(path).source !== text) return false;
        if (isAlternative || path[0] === "rollup" || !commented.has(path.at(-1) ?? "")) return false;
        if (typeof value === "object" || value === undefined || found(parse(text), path).length > 0) return false;
        return !found(example, path).includes(value);
      })
      .map(({ path }) => path.join("."));
    expect(wrong).to.deep.equal([]);
  });
});
