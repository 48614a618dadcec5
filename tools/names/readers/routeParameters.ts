import ts from "typescript";
import type { DeclaredName } from "../publicName";
import { collect, formsOf, type Sources } from "../sources";
import { mentions } from "../userDocuments";

/** What the name of a parameter starts with, for each part of a request. */
const PREFIXES: Readonly<Record<string, string>> = { query: "?", body: "body." };

/** Returns the last word of an expression such as `request.query`. */
const lastWordOf = (node: ts.Node): string => node.getText().split(".").at(-1) ?? "";

/** Returns the keys of the objects that a zod schema accepts. */
function keysOf({ checker }: Sources, schema: ts.Expression): readonly DeclaredName[] {
  const input = checker.getTypeAtLocation(schema).getProperty("_input");
  if (input === undefined) return [];
  const type = checker.getNonNullableType(checker.getTypeOfSymbol(input));
  const objects = formsOf(type).filter((form) => form.flags & ts.TypeFlags.Object);
  const forms = objects.filter((form) => !checker.isArrayLikeType(form));
  return forms.flatMap((form) =>
    form.getProperties().map(({ name, flags }) => ({
      text: name,
      isRequired: (flags & ts.SymbolFlags.Optional) === 0,
      isInSomeForms: forms.some((other) => other.getProperty(name) === undefined),
    })),
  );
}

/** Recognizes `parseRequest(schema, request.query)`, the same for the body, and `request.query.key`. */
function parametersReadBy(sources: Sources, node: ts.Node): readonly DeclaredName[] {
  const prefixed = (prefix: string, key: DeclaredName): DeclaredName => ({
    ...key,
    text: `${prefix}${key.text}`,
    isShown: mentions(key.text),
  });
  if (ts.isPropertyAccessExpression(node) && node.expression.getText() === "request.query") {
    return [prefixed("?", { text: node.name.text })];
  }
  if (!ts.isCallExpression(node) || node.expression.getText() !== "parseRequest") return [];
  const [schema, part] = node.arguments;
  const prefix = part && PREFIXES[lastWordOf(part)];
  if (schema === undefined || prefix === undefined) return [];
  return keysOf(sources, schema).map((key) => prefixed(prefix, key));
}

/** Returns the parameters that the handler inside `registration` reads from the query and the body. */
export const parametersOf = (sources: Sources, registration: ts.Node): readonly DeclaredName[] =>
  collect(registration, (node) => parametersReadBy(sources, node));
