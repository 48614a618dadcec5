import { dirname, join } from "node:path";
import * as v from "valibot";
import * as z from "zod";
import { fileIdOf } from "../../../protocol/files/blocks";
import { MAX_FILE_BYTES, type FileId } from "../../../protocol/files/cid";
import { MAX_BYTES, parseFile, sceneSchema } from "../../../protocol/files/scene";
import { decodeText } from "../../../protocol/input/decodeText";
import { DocumentError, describeProblem, parseDocument } from "../../../protocol/input/document";
import { TaskError } from "../../taskError";
import { readBytes } from "./openWorld";
import { writeTaskFile } from "../../fileChanges";

/** The parts of a valibot schema that lead to the schemas inside it. */
interface Nested {
  readonly type: string;
  readonly entries?: Readonly<Record<string, Nested>>;
  readonly item?: Nested;
  readonly wrapped?: Nested;
}

/** Returns a schema that rejects the keys that `schema` would ignore, and leaves the values to it. */
function knownKeysOf({ entries, item, wrapped }: Nested): z.ZodType {
  if (wrapped !== undefined) return knownKeysOf(wrapped);
  if (item !== undefined) return z.array(knownKeysOf(item));
  if (entries === undefined) return z.unknown();
  const shape = Object.entries(entries).map(([key, entry]) => [key, knownKeysOf(entry).optional()]);
  return z.strictObject(Object.fromEntries(shape));
}

/** Visitors ignore unknown keys, which a later release may add. In a scene that is being written, they are typos. */
const writtenScene = knownKeysOf(sceneSchema).superRefine((scene, context) => {
  for (const { path = [], message } of v.safeParse(sceneSchema, scene).issues ?? []) {
    context.addIssue({ code: "custom", path: path.map(({ key }) => String(key)), message });
  }
});

function problemsOf(text: string): readonly string[] {
  try {
    parseDocument(text, writtenScene, "json");
    return [];
  } catch (error) {
    if (error instanceof DocumentError) return error.problems.map(describeProblem);
    throw error;
  }
}

/**
 * Validates a scene, and returns its ID and the path of the file to upload. Visitors read only UTF-8, so a file with a
 * byte order mark gets a copy without one, which is named after its CID.
 */
export async function prepareScene(path: string): Promise<FileId & { readonly path: string }> {
  const original = await readBytes("scene", path, MAX_FILE_BYTES);
  const text = decodeText(original);
  const bytes = Buffer.from(text);
  const reject = (problem: string): never => {
    throw new TaskError(`The file ${path} is not a scene: ${problem}`);
  };
  if (bytes.length > MAX_BYTES.json) {
    reject(`it has ${bytes.length} bytes in UTF-8, but the limit is ${MAX_BYTES.json}.`);
  }
  const problems = problemsOf(text);
  if (problems.length > 0) reject(problems.join(" "));
  // The file is published as it is written, and browsers are stricter than `parseDocument`.
  if (parseFile(sceneSchema, bytes) === undefined) {
    reject("it must be plain JSON, without trailing commas, single quotes, comments or no-break spaces.");
  }
  const file = fileIdOf(bytes);
  if (bytes.equals(original)) return { ...file, path };
  const copy = join(dirname(path), `${file.cid}.json`);
  await writeTaskFile(copy, bytes).catch(() => {
    throw new TaskError(
      `Cannot write ${copy}, a copy of the scene in UTF-8. Move ${path} to a folder that is writable.`,
    );
  });
  return { ...file, path: copy };
}
