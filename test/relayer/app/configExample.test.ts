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

const text = readFileSync(join(__dirname, "../../../relayer/config.example.yaml"), "utf8");

/** The example with every commented-out key enabled; comments inside such a block stay comments. */
function uncommented(): unknown {
  const lines = text.split("\n").map((line) => {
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
  if (Array.isArray(value)) return value.flatMap((each) => found(each, path));
  const [name, ...rest] = path;
  if (name === undefined) return [value];
  if (typeof value !== "object" || value === null || !(name in value)) return [];
  return found((value as Readonly<Record<string, unknown>>)[name], rest);
}

describe("relayer/config.example.yaml", () => {
  const schema = z.toJSONSchema(documentSchema, { io: "input", unrepresentable: "any" }) as JsonSchema;
  const keys = keysOf(schema);

  it("has every key of the schema, in force or commented out", () => {
    const example = uncommented();
    expect(keys.length).to.be.greaterThan(60);
    const missing = keys
      .filter(({ path, isAlternative }) =>
        isAlternative ? !text.includes(`${path.at(-1)}:`) : found(example, path).length === 0,
      )
      .map(({ path }) => path.join("."));
    expect(missing).to.deep.equal([]);
  });

  it("explains every key by a comment above it, or above the block or line that it stands in", () => {
    const lines = text.split("\n");
    const isComment = (line: string): boolean => line.trim().startsWith("#") && !COMMENTED_KEY.test(line);
    const unexplained = keys.filter(({ path: [first = "", ...rest] }) => {
      const name = rest.at(-1) ?? first;
      const at = lines.findIndex((line) => new RegExp(`(^|[\\s#{,-])${name}:`).test(line));
      const above = lines.slice(0, at + 1).reverse();
      const block = above.findIndex((line) => line.trim() === "");
      return !above.slice(0, block < 0 ? undefined : block).some(isComment);
    });
    expect(unexplained.map(({ path }) => path.join("."))).to.deep.equal([]);
  });

  it("shows defaults where it shows what is commented out at the top and in a chain", () => {
    const example = uncommented();
    const commented = new Set(
      text.split("\n").flatMap((line) => {
        const [, , , rest = ""] = COMMENTED_KEY.exec(line) ?? [];
        return rest === "" ? [] : [rest.split(":")[0] ?? ""];
      }),
    );
    const wrong = keys
      .filter(({ path, isAlternative, default: value }) => {
        if (isAlternative || path[0] === "rollup" || !commented.has(path.at(-1) ?? "")) return false;
        if (typeof value === "object" || value === undefined || found(parse(text), path).length > 0) return false;
        return !found(example, path).includes(value);
      })
      .map(({ path }) => path.join("."));
    expect(wrong).to.deep.equal([]);
  });
});
