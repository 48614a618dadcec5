import * as z from "zod";
import { nearest } from "./nearest";

export type KeyPath = readonly PropertyKey[];

export interface SchemaProblem {
  readonly path: KeyPath;
  readonly message: string;
}

const NO_SUGGESTION = "Remove it or correct its spelling.";

/** Returns the advice for an unknown key, which names the nearest of the `known` keys. */
export function noSuchKey(key: string, known: readonly string[]): string {
  const suggestion = nearest(key, known);
  return `no such key. ${suggestion === undefined ? NO_SUGGESTION : `Did you mean ${suggestion}?`}`;
}

function knownKeysOf(schema: unknown): readonly string[] {
  if (schema instanceof z.ZodObject) return Object.keys(schema.shape);
  return schema instanceof z.ZodRecord ? Array.from(schema.keyType._zod.values ?? [], String) : [];
}

/** Only an error map sees the object that rejected the keys. Its message has one line for each unknown key. */
const explainKeys: z.core.$ZodErrorMap = (issue) => {
  if (issue.code === "invalid_type" && issue.input === undefined) return "this key is required.";
  if (issue.code === "invalid_type" && issue.input === null) return "has no value. Give it one, or remove the key.";
  if (issue.code !== "unrecognized_keys") return undefined;
  return issue.keys.map((key) => noSuchKey(key, knownKeysOf(issue.inst))).join("\n");
};

const isInside = (issue: z.core.$ZodIssue): boolean => issue.path.length > 0 || issue.code === "unrecognized_keys";

/** Rates how far a value is from a branch of a union. A key that resembles none of the branch's counts twice. */
const distanceOf = (problems: readonly SchemaProblem[]): number =>
  problems.length + problems.filter(({ message }) => message.endsWith(NO_SUGGESTION)).length;

function problemsOf(issue: z.core.$ZodIssue): readonly SchemaProblem[] {
  if (issue.code === "unrecognized_keys") {
    const messages = issue.message.split("\n");
    return issue.keys.map((key, at) => ({ path: [...issue.path, key], message: messages[at] ?? issue.message }));
  }
  // The branch of a union that comes closest explains the problem better than the union.
  const branches = issue.code === "invalid_union" ? issue.errors.filter((branch) => branch.every(isInside)) : [];
  const [closest, next] = branches
    .map((branch) => branch.flatMap(problemsOf))
    .sort((one, other) => distanceOf(one) - distanceOf(other));
  const isTie = closest !== undefined && next !== undefined && distanceOf(closest) === distanceOf(next);
  if (closest === undefined || isTie) return [{ path: issue.path, message: issue.message }];
  return closest.map(({ path, message }) => ({ path: [...issue.path, ...path], message }));
}

/** Validates a value, and returns its parsed form or else one problem for each key that is wrong. */
export function schemaProblems<Schema extends z.ZodType>(
  schema: Schema,
  value: unknown,
): { readonly value: z.output<Schema> } | { readonly problems: readonly SchemaProblem[] } {
  const result = schema.safeParse(value, { error: explainKeys });
  return result.success ? { value: result.data } : { problems: result.error.issues.flatMap(problemsOf) };
}
