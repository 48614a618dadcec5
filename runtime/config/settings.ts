import { readFileSync } from "node:fs";
import { parseDocument } from "yaml";
import type { z } from "zod";
import { RelayerError } from "../errors";
import { exampleConfigLink, programCommand } from "../hints";

/** CONFIG_INVALID error that lists every problem. */
export function configError(problems: readonly string[], cause?: unknown): RelayerError {
  const lines = problems.map((each) => `  ${each}`).join("\n");
  return new RelayerError("CONFIG_INVALID", `The configuration is invalid:\n${lines}`, {
    context: { problems },
    cause,
  });
}

/** Reads a settings file. Throws CONFIG_INVALID and points to the program's example if there is none. */
export function readSettings(path: string, program: "relayer" | "site"): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    const create = `Copy ${exampleConfigLink(program)} or run \`${programCommand(program, "init")}\``;
    throw configError([`(file): ${path} cannot be read. ${create}, or select another file with --config.`], error);
  }
}

/** Parses YAML. The parser's own messages quote the text, which may contain secrets, so an error gives only a position. */
function parseYaml(text: string): unknown {
  const advice = "Check the indentation, and put quotes around values with special characters.";
  const document = parseDocument(text, { logLevel: "error" });
  const [error] = document.errors;
  if (error !== undefined) {
    const fault = error.code.toLowerCase().replaceAll("_", " ");
    const [start] = error.linePos ?? [];
    throw configError([`(file): not YAML: ${fault} at line ${start?.line}, column ${start?.col}. ${advice}`]);
  }
  try {
    return document.toJS();
  } catch {
    throw configError([`(file): not YAML: an alias, which starts with *, cannot be resolved. ${advice}`]);
  }
}

/** Parses YAML with a schema. Throws CONFIG_INVALID with each problem and its key. */
export function parseSettings<Schema extends z.ZodType>(schema: Schema, text: string): z.output<Schema> {
  const parsed = schema.safeParse(parseYaml(text) ?? {});
  if (!parsed.success) throw configError(parsed.error.issues.flatMap(describe));
  return parsed.data;
}

/** Hides a key that is not a plain name. A missing space or a comma can turn a URL, or a part of it, into a key. */
const printableKey = (key: PropertyKey): string => (/^[\w .-]*$/.test(String(key)) ? String(key) : "(hidden)");

function describe(issue: z.core.$ZodIssue): readonly string[] {
  const at = (path: readonly PropertyKey[]): string => (path.length === 0 ? "(top)" : path.map(printableKey).join("."));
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
