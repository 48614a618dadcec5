import { openApiOf } from "../../services/indexer/api/openApi";
import { ROUTES } from "../../services/indexer/api/routes/routes";
import { fieldsOf, typeOf, type JsonSchema } from "./jsonSchema";
import { cell, code, headed, pageOf, table } from "../docs/blocks";

type Content = Readonly<Record<string, { readonly schema?: JsonSchema }>>;

/** The parts of an OpenAPI operation that the page shows. */
export interface Operation {
  readonly summary: string;
  readonly parameters?: readonly { name: string; in: string; required?: boolean; schema: JsonSchema }[];
  readonly requestBody?: { readonly content: Content };
  readonly responses: { readonly 200: { readonly content: Content } };
}

interface OpenApi {
  readonly info: { readonly description: string };
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
}

/** Returns the OpenAPI document that the indexer serves. */
export const indexerApi = (): OpenApi => openApiOf(ROUTES) as OpenApi;

/** Lists the fields of a body. Deeper levels than the items of a list are left to the OpenAPI document. */
function fieldTable(content: Content = {}): readonly string[] {
  const fields = Object.values(content).flatMap(({ schema = {} }) => fieldsOf(schema));
  const rows = fields
    .filter(({ path }) => path.split(".").length <= 2)
    .map(({ path, schema }) => [code(path), cell(typeOf(schema))]);
  return table(["Field", "Type"], rows);
}

function operationSection(method: string, path: string, operation: Operation): readonly string[] {
  const { summary, parameters = [], requestBody, responses } = operation;
  const items = parameters.map(({ name, in: place, required, schema }) => {
    const kind = `${place}, ${typeOf(schema)}${required === true ? ", required" : ""}`;
    return `- ${code(name)} (${kind})${schema.description === undefined ? "" : `: ${schema.description}`}`;
  });
  return [
    `## ${method.toUpperCase()} ${code(path)}`,
    `${summary}.`,
    ...headed("**Parameters**", items.length === 0 ? [] : [items.join("\n")]),
    ...headed("**Request body**", fieldTable(requestBody?.content)),
    ...headed("**Response**", fieldTable(responses[200].content)),
  ];
}

/** Generates the page of the indexer's HTTP API from its OpenAPI document. */
export function indexerApiPage(): string {
  const { info, paths } = indexerApi();
  return pageOf([
    "# Indexer API",
    `${info.description} Every site serves the complete OpenAPI document at \`/openapi.json\`.`,
    ...Object.entries(paths).flatMap(([path, operations]) =>
      Object.entries(operations).flatMap(([method, operation]) => operationSection(method, path, operation)),
    ),
  ]);
}
