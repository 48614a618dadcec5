import type { FastifyInstance } from "fastify";
import { headersFor, type Client } from "../../runtime/http/client";

/** Reads one of the web server's own JSON routes on a client's behalf. Returns undefined unless it responds with 200. */
export async function askSelf<Value>(app: FastifyInstance, client: Client, url: string): Promise<Value | undefined> {
  const response = await app.inject({ url, headers: headersFor(client), remoteAddress: client.ip });
  return response.statusCode === 200 ? response.json<Value>() : undefined;
}
