import * as z from "zod";
import { code } from "../docs/blocks";

/** The parts of a JSON Schema that the reference shows. */
export interface JsonSchema {
  readonly type?: string;
  readonly description?: string;
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly default?: unknown;
  readonly properties?: Readonly<Record<string, JsonSchema>>;
  readonly required?: readonly string[];
  readonly items?: JsonSchema;
  readonly anyOf?: readonly JsonSchema[];
  readonly oneOf?: readonly JsonSchema[];
}

/** Converts a zod schema to the JSON Schema of the input that it accepts. */
export const inputOf = (schema: z.ZodType): JsonSchema =>
  z.toJSONSchema(schema, { io: "input", unrepresentable: "any" }) as JsonSchema;

/** Returns the forms that a value can take, which are several if the schema is a union. */
export const alternativesOf = (schema: JsonSchema): readonly JsonSchema[] =>
  (schema.anyOf ?? schema.oneOf)?.flatMap(alternativesOf) ?? [schema];

/** Describes a schema's type in a few words, such as "list of string". */
export function typeOf(schema: JsonSchema): string {
  const names = alternativesOf(schema).flatMap(({ type = "any", items, ...rest }) => {
    const values = rest.enum ?? (rest.const === undefined ? undefined : [rest.const]);
    if (values !== undefined) return values.map((value) => code(String(value)));
    return type === "array" && items !== undefined ? `list of ${typeOf(items)}` : type;
  });
  return [...new Set(names)].join(", ");
}

/** One property of a schema, at any depth. */
export interface Field {
  /** The path of the property, such as `chains[].name`. */
  readonly path: string;
  readonly schema: JsonSchema;
  /** True if the property must be present whenever its parent is. */
  readonly isRequired: boolean;
}

/** Lists the properties of a schema depth first. A property of several alternatives is listed once. */
export function fieldsOf(parent: JsonSchema, prefix = ""): readonly Field[] {
  const alternatives = alternativesOf(parent);
  const fields = alternatives.flatMap(({ properties = {}, items }) => [
    ...(items === undefined ? [] : fieldsOf(items, `${prefix}[]`)),
    ...Object.entries(properties).flatMap(([name, schema]) => {
      const path = prefix === "" ? name : `${prefix}.${name}`;
      const isRequired = alternatives.every(({ required }) => required?.includes(name) === true);
      return [{ path, schema, isRequired }, ...fieldsOf(schema, path)];
    }),
  ]);
  return fields.filter(({ path }, index) => fields.findIndex((field) => field.path === path) === index);
}
