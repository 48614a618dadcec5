import { readdirSync } from "node:fs";
import ts from "typescript";
import { NETWORK_KEYS } from "../../../deploy/networkFile";
import type { DeclaredName } from "../publicName";
import { ROOT, readText } from "../repository";
import type { Sources } from "../sources";
import { stringValues } from "../stringValues";
import { mentions } from "../userDocuments";

const VARIABLE = /^([A-Z][A-Z\d_]+|[a-z]+_proxy)$/;
/** Matches the names and types under which the code holds an environment, or an `EnvironmentReader` for one. */
const ENVIRONMENT = /(\b(env|environment|read|ProcessEnv|Environment)|^new EnvironmentReader\(.*\))$/;
/** Matches a comment, and a line that only passes a variable on to a program, which must then read it itself. */
const NO_USE = /^ *(#|(\w+): \$\{\2\b).*$/gm;

const isEnvironment = (node: ts.Node | undefined): boolean => node !== undefined && ENVIRONMENT.test(node.getText());

/** Returns the keys that a node reads from an environment. */
function keysReadBy(sources: Sources, node: ts.Node): readonly string[] {
  if (ts.isPropertyAccessExpression(node)) {
    return VARIABLE.test(node.name.text) && isEnvironment(node.expression) ? [node.name.text] : [];
  }
  if (ts.isElementAccessExpression(node)) {
    return isEnvironment(node.expression) ? stringValues(sources, node.argumentExpression) : [];
  }
  if (ts.isCallExpression(node) && ts.isPropertyAccessExpression(node.expression)) {
    const [key] = node.arguments;
    return key !== undefined && isEnvironment(node.expression.expression) ? stringValues(sources, key) : [];
  }
  if (ts.isObjectBindingPattern(node) && !ts.isBindingElement(node.parent)) {
    const keys = node.elements.map(({ propertyName, name }) => (propertyName ?? name).getText());
    return isEnvironment(node.parent.initializer) || isEnvironment(node.parent.type) ? keys : [];
  }
  return [];
}

/** Returns the variables that the Compose files substitute, and those that the image's health check reads. */
function containerVariables(): readonly string[] {
  const files = readdirSync(ROOT).filter((name) => /^(compose\b.*\.yaml|Dockerfile)$/.test(name));
  const text = files.map(readText).join("\n");
  const uses = text.replace(NO_USE, "").matchAll(/\$\{(?:process\.env\.)?(\w+)/g);
  return Array.from(uses, ([, name = ""]) => name);
}

/** Finds the environment variables that the product reads. Nothing declares them, so this searches the sources. */
export function variableNames(sources: Sources): readonly DeclaredName[] {
  const read = sources.collect(/./, (node) => keysReadBy(sources, node));
  const variables = [...read, ...containerVariables()].filter((key) => VARIABLE.test(key));
  // The keys of a network file are variables too, and have a section of their own.
  return variables.map((text) => ({ text, isShown: NETWORK_KEYS.includes(text) ? () => false : mentions(text) }));
}
