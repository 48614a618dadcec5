import { indexerApi, type Operation } from "../../reference/indexerApi";
import { fieldsOf } from "../../reference/jsonSchema";
import type { DeclaredName } from "../publicName";
import { routeText } from "./routeText";
import { inputNames } from "./schemaNames";

function namesOfOperation(route: string, { parameters = [], requestBody, responses }: Operation): DeclaredName[] {
  const query = parameters
    .filter((parameter) => parameter.in === "query")
    .map(({ name, required = false }) => ({ text: `${route} ?${name}`, isRequired: required }));
  const bodies = Object.values(requestBody?.content ?? {});
  const body = bodies.flatMap(({ schema = {} }) => inputNames(route, { properties: { body: schema } }));
  const fields = Object.values(responses[200].content).flatMap(({ schema = {} }) => fieldsOf(schema));
  const response = fields.map(({ path }) => ({ text: path.startsWith("[]") ? `${route}${path}` : `${route} ${path}` }));
  return [{ text: route }, ...query, ...body, ...response];
}

/** Reads the indexer's routes, their parameters and the fields of their responses from its OpenAPI document. */
export function indexerRouteNames(): readonly DeclaredName[] {
  return Object.entries(indexerApi().paths).flatMap(([path, operations]) =>
    Object.entries(operations).flatMap(([method, operation]) =>
      namesOfOperation(routeText("indexer", method, path), operation),
    ),
  );
}
