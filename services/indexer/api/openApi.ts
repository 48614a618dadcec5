import * as z from "zod";
import { eventSchema } from "../../../protocol/api/indexerApi";
import { chainReadSchema } from "./chainReads";
import type { Route } from "./route";

const schemaOf = (schema: z.ZodType): object => ({ ...z.toJSONSchema(schema, { io: "input" }), $schema: undefined });
const json = (schema: z.ZodType): object => ({ "application/json": { schema: schemaOf(schema) } });

const responses = (content: object): object => ({
  200: { description: "The answer.", content },
  default: {
    description: "400: a wrong parameter. 404: unknown. 409: not possible now. 429, 503: try again later.",
    content: json(z.object({ error: z.string(), message: z.string() })),
  },
});

/** True for a route that answers in pages, which it offers as CSV too. */
export const isList = ({ input }: Route): boolean => "limit" in input;

function operationOf(route: Route): object {
  const { path, summary, input, output } = route;
  const format = z.literal("csv").optional().describe("Up to 1,000 rows as CSV; a `Link` header names the next ones.");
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

/** Describes the API by the schemas of its routes. */
export function openApiOf(routes: readonly Route[]): object {
  const text = { type: "string" };
  return {
    openapi: "3.1.0",
    info: {
      title: "COS GameNet index",
      version: "1",
      description: "Final blocks of all chains, and layer 2. Hex is lowercase. No key is needed.",
    },
    paths: {
      ...Object.fromEntries(
        routes.map((route) => [`/api${route.path.replace(/:(\w+)/g, "{$1}")}`, { get: operationOf(route) }]),
      ),
      "/api/stream": {
        get: {
          summary:
            "Server-sent events: each new event once, in the order of its chain; from now, or after Last-Event-ID",
          parameters: [{ name: "Last-Event-ID", in: "header", schema: text }],
          responses: responses({ "text/event-stream": { schema: schemaOf(eventSchema) } }),
        },
      },
      "/api/orders": {
        post: {
          summary: "Keeps a signed ask for coins while it can be filled: the file that the task market:list writes",
          requestBody: { required: true, content: json(z.looseObject({ format: z.string() })) },
          responses: responses(json(z.object({ hash: z.string() }))),
        },
      },
      "/api/chains/{chainId}/rpc": {
        post: {
          summary: "A header, proof or code from one of the chain's endpoints, unverified",
          parameters: [{ name: "chainId", in: "path", required: true, schema: text }],
          requestBody: { required: true, content: json(chainReadSchema) },
          responses: responses(json(z.object({ result: z.unknown() }))),
        },
      },
    },
  };
}
