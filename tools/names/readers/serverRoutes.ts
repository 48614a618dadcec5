import ts from "typescript";
import type { DeclaredName } from "../publicName";
import { SERVER_SOURCES, pathOf, type Sources } from "../sources";
import { stringValues } from "../stringValues";
import { parametersOf } from "./routeParameters";
import { routeText, showsRoute } from "./routeText";

// Only the indexer registers its routes from a table. The other servers add theirs while they start, which takes chains
// and databases, so their routes and parameters are found in the sources.

const METHODS = ["get", "post", "put", "patch", "delete"];

/** A place in the sources that adds routes. */
interface Registration {
  readonly node: ts.Node;
  readonly methods: readonly string[];
  readonly path: ts.Expression;
}

/** Returns the names of the functions or methods that a call may invoke. */
function calleesOf(sources: Sources, { expression }: ts.CallExpression): readonly string[] {
  if (ts.isPropertyAccessExpression(expression)) return [expression.name.text];
  if (ts.isElementAccessExpression(expression)) return stringValues(sources, expression.argumentExpression);
  return ts.isIdentifier(expression) ? [expression.text] : [];
}

/** Recognizes a call such as `app.get(path, handler)`. */
function registrationsOfCall(sources: Sources, node: ts.CallExpression): readonly Registration[] {
  const [path, handler] = node.arguments;
  if (path === undefined || handler === undefined) return [];
  const methods = calleesOf(sources, node).filter((name) => METHODS.includes(name));
  return methods.length === 0 ? [] : [{ node, methods, path }];
}

/** Recognizes an object with a `path`, such as the settings of a WebSocket, which a GET request opens. */
function registrationsOfObject(sources: Sources, node: ts.ObjectLiteralExpression): readonly Registration[] {
  const properties = node.properties.filter(ts.isPropertyAssignment);
  const valueOf = (key: string) => properties.find(({ name }) => name.getText() === key)?.initializer;
  const path = valueOf("path");
  const method = valueOf("method");
  // The paths in the indexer's table are relative, and its OpenAPI document has them in full.
  if (path === undefined || pathOf(node).startsWith("services/indexer/")) return [];
  return [{ node, methods: method === undefined ? ["get"] : stringValues(sources, method), path }];
}

function registrationsOf(sources: Sources, node: ts.Node): readonly Registration[] {
  if (ts.isCallExpression(node)) return registrationsOfCall(sources, node);
  return ts.isObjectLiteralExpression(node) ? registrationsOfObject(sources, node) : [];
}

/** Returns the servers whose code a node is. Shared code belongs to each server that calls it. */
function serversOf(sources: Sources, node: ts.Node, seen = new Set<ts.Node>()): readonly string[] {
  const [folder, service = ""] = pathOf(node).split("/");
  if (folder === "relayer") return [folder];
  if (folder === "services") return [service];
  const shared = ts.findAncestor(node, ts.isFunctionDeclaration);
  if (folder !== "runtime" || shared === undefined || seen.has(shared)) return [];
  seen.add(shared);
  return sources.callsOf(shared).flatMap((call) => serversOf(sources, call, seen));
}

function namesOfRegistration(sources: Sources, { node, methods, path }: Registration): readonly DeclaredName[] {
  const paths = stringValues(sources, path).filter((value) => value.startsWith("/"));
  if (paths.length === 0) return [];
  const routes = serversOf(sources, node).flatMap((server) =>
    methods.flatMap((method) => paths.map((each) => routeText(server, method, each))),
  );
  const parameters = parametersOf(sources, node);
  return routes.flatMap((route) => [
    { text: route, isShown: (documents: string) => showsRoute(documents, route) },
    ...parameters.map((parameter) => ({ ...parameter, text: `${route} ${parameter.text}` })),
  ]);
}

/** Finds the routes of the relayer and the services, with the parameters of their queries and bodies. */
export function serverRouteNames(sources: Sources): readonly DeclaredName[] {
  const registrations = sources.collect(SERVER_SOURCES, (node) => registrationsOf(sources, node));
  return registrations.flatMap((registration) => namesOfRegistration(sources, registration));
}
