import { alternativesOf, type JsonSchema } from "../../reference/jsonSchema";
import type { DeclaredName } from "../publicName";

/** Returns the names of the values to which a schema limits a string. */
function choicesOf(text: string, forms: readonly JsonSchema[]): readonly DeclaredName[] {
  const values = forms.flatMap((form) => form.enum ?? [form.const]);
  return values.filter((value) => typeof value === "string").map((value) => ({ text: `${text}=${value}` }));
}

function namesBelow(text: string, separator: string, schemas: readonly JsonSchema[]): readonly DeclaredName[] {
  const forms = schemas.flatMap(alternativesOf);
  const items = forms.flatMap((form) => form.items ?? []);
  const objects = forms.filter(({ properties }) => properties !== undefined);
  const keys = new Set(objects.flatMap(({ properties = {} }) => Object.keys(properties)));
  const ofKeys = [...keys].flatMap((key) => {
    const holders = objects.filter(({ properties }) => properties?.[key] !== undefined);
    const name = {
      text: `${text}${separator}${key}`,
      isRequired: holders.every(({ required = [] }) => required.includes(key)),
      isInSomeForms: holders.length < objects.length,
    };
    const inner = holders.flatMap(({ properties }) => properties?.[key] ?? []);
    return [name, ...namesBelow(name.text, ".", inner)];
  });
  return [...choicesOf(text, forms), ...(items.length === 0 ? [] : namesBelow(`${text}[]`, ".", items)), ...ofKeys];
}

/**
 * Returns the keys of an input at every depth, and the values that they are limited to. A key counts as required if
 * every form of its parent that has the key requires it.
 *
 * @param owner The name that the keys belong to, such as `relayer.yaml`.
 */
export const inputNames = (owner: string, schema: JsonSchema): readonly DeclaredName[] =>
  namesBelow(owner, " ", [schema]);
