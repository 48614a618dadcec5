import type * as z from "zod";
import { fieldsOf, inputOf, typeOf } from "./jsonSchema";

/** One key of a configuration file, at any depth. */
export interface Setting {
  /** The path of the key, such as `chains[].name`. */
  readonly key: string;
  /** The type in a few words of Markdown, such as "list of string". */
  readonly type: string;
  /** The default, as it would be written in the file. It is undefined for a section, whose keys have their own. */
  readonly default: unknown;
  /** True if the key must be present whenever its parent is. */
  readonly isRequired: boolean;
  /** A line break starts a new paragraph. Paths that start with docs/ are relative to the repository. */
  readonly description: string;
}

/** Lists the keys of a configuration file's schema, depth first. */
export function listSettings(schema: z.ZodType): readonly Setting[] {
  return fieldsOf(inputOf(schema)).map(({ path, schema: own, isRequired }) => ({
    key: path,
    type: typeOf(own),
    default: own.properties === undefined ? own.default : undefined,
    isRequired,
    description: own.description ?? "",
  }));
}
