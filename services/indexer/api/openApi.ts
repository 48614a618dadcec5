import * as z from "zod";
import { eventSchema } from "../../../protocol/api/indexerApi";
import { chainReadSchema } from "./chainReads";
import type { Route } from "../route";

const schemaOf = (schema: z.ZodType): object => ({ ...z.toJSONSchema(schema, { io: "input" }), $schema: undefined });
const json = (schema: z.ZodType): object => ({ "application/json": { schema: schemaOf(schema) } });

const responses = (content: object): object => ({
  200: { description: "Successful response.", content },
  default: {
    description:
      "400: invalid parameter. 404: not found. 409: not possible in the current state. 429, 503: try again later.",
    content: json(z.object({ error: z.string(), message: z.string() })),
  },
});

/** Returns true for a paginated route. Such routes are also available as CSV. */
export const isList = ({ input }: Route): boolean => "limit" in input;

function operationOf(route: Route): object {
  const { path, summary, input, output } = route;
  const format = z
    .literal("csv")
    .optional()
    .describe("Returns up to 1,000 rows as CSV. The `Link` header points to the next page.");
  const { properties = {}, required = [] } = z.toJSONSchema(z.object({ ...input, ...(isList(route) && { format }) }), {
    io: "input",
  });
  const parameters = Object.entries(properties).map(([name, schema]) => ({
    name,
    in: path.includes(`:${name}`) ? "path" : "query",
    required: required.includes(name),
    schema,
  }));
  return { summary, parameters, responses: responses({ ...json(output), ...(isList(route) && { "text/csv": {} }) }) };
}

/**
 * Generates the API's OpenAPI document from the schemas of its routes. They are zod schemas, which `@fastify/swagger`
 * does not read.
 */
export function openApiOf(routes: readonly Route[]): object {
  const text = { type: "string" };
  return {
    openapi: "3.1.0",
    info: {
      title: "COS GameNet indexer API",
      version: "1",
      description:
        "Data from layer 2 and from the finalized blocks of all chains. " +
        "Hex strings are lowercase. No API key is required.",
    },
    paths: {
      ...Object.fromEntries(
        routes.map((route) => [`/api${route.path.replace(/:(\w+)/g, "{$1}")}`, { get: operationOf(route) }]),
      ),
      "/api/stream": {
        get: {
          summary:
            "Stream new events as server-sent events, once each and in order per chain. " +
            "Starts now, or after Last-Event-ID",
          parameters: [{ name: "Last-Event-ID", in: "header", schema: text }],
          responses: responses({ "text/event-stream": { schema: schemaOf(eventSchema) } }),
        },
      },
      "/api/orders": {
        post: {
          summary:
            "Submit a signed sell order priced in the native token, as written by the market:list task. " +
            "It is stored while it can be filled",
          requestBody: { required: true, content: json(z.looseObject({ format: z.string() })) },
          responses: responses(json(z.object({ hash: z.string() }))),
        },
      },
      "/api/chains/{chainId}/rpc": {
        post: {
          summary:
            "Fetch a block header, state proof or contract code from one of the chain's RPC endpoints. " +
            "The result is not verified",
          parameters: [{ name: "chainId", in: "path", required: true, schema: text }],
          requestBody: { required: true, content: json(chainReadSchema) },
          responses: responses(json(z.object({ result: z.unknown() }))),
        },
      },
    },
  };
}
