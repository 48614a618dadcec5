import * as z from "zod";
import { nearest } from "./nearest";

export type KeyPath = readonly PropertyKey[];

interface SchemaProblem {
  readonly path: KeyPath;
  readonly message: string;
}

/** Returns the advice for an unknown key, which names the nearest of the `known` keys. */
export function noSuchKey(key: string, known: readonly string[]): string {
  const suggestion = nearest(key, known);
  return `no such key. ${suggestion === undefined ? "Remove it or correct its spelling." : `Did you mean ${suggestion}?`}`;
}

function knownKeysOf(schema: unknown): readonly string[] {
  if (schema instanceof z.ZodObject) return Object.keys(schema.shape);
  return schema instanceof z.ZodRecord ? Array.from(schema.keyType._zod.values ?? [], String) : [];
}

/** Only an error map sees the object that rejected the keys. The message has one line for each key. */
const explainUnknownKeys: z.core.$ZodErrorMap = (issue) => {
  if (issue.code !== "unrecognized_keys") return undefined;
  return issue.keys.map((key) => noSuchKey(key, knownKeysOf(issue.inst))).join("\n");
};

const isInside = (issue: z.core.$ZodIssue): boolean => issue.path.length > 0 || issue.code === "unrecognized_keys";

function problemsOf(issue: z.core.$ZodIssue): readonly SchemaProblem[] {
  if (issue.code === "unrecognized_keys") {
    const messages = issue.message.split("\n");
    return issue.keys.map((key, at) => ({ path: [...issue.path, key], message: messages[at] ?? issue.message }));
  }
  // The branch of a union that comes closest explains the problem better than the union.
  const branches = issue.code === "invalid_union" ? issue.errors.filter((branch) => branch.every(isInside)) : [];
  const [closest] = branches
    .map((branch) => branch.flatMap(problemsOf))
    .sort((one, other) => one.length - other.length);
  if (closest === undefined) return [{ path: issue.path, message: issue.message }];
  return closest.map(({ path, message }) => ({ path: [...issue.path, ...path], message }));
}

/** Validates a value, and returns its parsed form or else one problem for each key that is wrong. */
export function schemaProblems<Schema extends z.ZodType>(
  schema: Schema,
  value: unknown,
): { readonly value: z.output<Schema> } | { readonly problems: readonly SchemaProblem[] } {
  const result = schema.safeParse(value, { error: explainUnknownKeys });
  return result.success ? { value: result.data } : { problems: result.error.issues.flatMap(problemsOf) };
}
