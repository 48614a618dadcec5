import type { FastifyInstance } from "fastify";
import { headersFor, type Client } from "../../runtime/http/client";
import type { Server } from "../../sdk/site/server";
import type { Fetch } from "../../sdk/transport/fetch";

/** Returns the web server itself as a site that the SDK can call on a client's behalf. */
export function selfFor(app: FastifyInstance, client: Client): Server {
  const fetcher: Fetch = async (url, { body }) => {
    const request = { url, headers: { "content-type": "application/json", ...headersFor(client) } };
    const post = body === undefined ? undefined : ({ method: "POST", body } as const);
    const response = await app.inject({ ...request, ...post, remoteAddress: client.ip });
    return new Response(response.body, { status: response.statusCode });
  };
  // The requests carry the client's own token, so the SDK must not buy another.
  return { origin: "", fetcher, isAnonymous: true };
}

/** Reads one of the web server's own JSON routes on a client's behalf. Returns undefined unless it responds with 200. */
export async function askSelf<Value>(app: FastifyInstance, client: Client, url: string): Promise<Value | undefined> {
  const response = await app.inject({ url, headers: headersFor(client), remoteAddress: client.ip });
  return response.statusCode === 200 ? response.json<Value>() : undefined;
}
