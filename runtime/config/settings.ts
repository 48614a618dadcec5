import { readFileSync } from "node:fs";
import { parse as parseYaml } from "yaml";
import type { z } from "zod";
import { RelayerError, describeError } from "../errors";

/** CONFIG_INVALID error that lists every problem. */
export function configError(problems: readonly string[], cause?: unknown): RelayerError {
  const lines = problems.map((each) => `  ${each}`).join("\n");
  return new RelayerError("CONFIG_INVALID", `The configuration is invalid:\n${lines}`, {
    context: { problems },
    cause,
  });
}

/** Reads a settings file. Throws CONFIG_INVALID and points to `example` if there is none. */
export function readSettings(path: string, example: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    throw configError(
      [`(file): ${path} cannot be read. Copy ${example}, or select another file with --config.`],
      error,
    );
  }
}

/** Parses YAML with a schema. Throws CONFIG_INVALID with each problem and its key. */
export function parseSettings<Schema extends z.ZodType>(schema: Schema, text: string): z.output<Schema> {
  let document: unknown;
  try {
    document = parseYaml(text);
  } catch (error) {
    throw configError([`(file): not YAML: ${describeError(error)}`], error);
  }
  const parsed = schema.safeParse(document ?? {});
  if (!parsed.success) throw configError(parsed.error.issues.flatMap(describe));
  return parsed.data;
}

function describe(issue: z.core.$ZodIssue): readonly string[] {
  const at = (path: readonly PropertyKey[]): string => (path.length === 0 ? "(top)" : path.map(String).join("."));
  if (issue.code === "unrecognized_keys") {
    return issue.keys.map((name) => `${at([...issue.path, name])}: no such key. Remove it or correct its spelling.`);
  }
  // The matching branch of a union explains the problem better than the union.
  if (issue.code === "invalid_union") {
    const closest = issue.errors.find((branch) => branch.every((each) => each.path.length > 0));
    if (closest !== undefined) {
      return closest.flatMap((each) => describe({ ...each, path: [...issue.path, ...each.path] }));
    }
  }
  return [`${at(issue.path)}: ${issue.message}`];
}
