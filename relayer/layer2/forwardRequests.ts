import { Agent, request as httpRequest, type IncomingMessage, type OutgoingHttpHeaders } from "node:http";
import { connect } from "node:net";
import type { Duplex } from "node:stream";
import type { FastifyInstance, FastifyReply, FastifyRequest } from "fastify";
import { addressBehind } from "../base/clientAddress";
import { HttpError, answerHttpError } from "../base/httpError";

export const LOOPBACK = "127.0.0.1";
/** Most connections to the thread for requests; more requests wait for one. */
const MAX_CONNECTIONS = 4_096;
/** Headers that belong to one connection. */
const NOT_FORWARDED = ["connection", "keep-alive", "upgrade", "expect"];

type Port = () => number | undefined;

/**
 * Forwards the sequencer's routes and its WebSocket to layer 2's thread, with the client's address. Bodies and frames
 * are piped, never parsed or gathered, so a slow client slows only its own connection.
 * @param port Port of the thread's API; undefined while the thread is being replaced.
 * @param proxies Trusted reverse proxies in front of `api`.
 */
export function forwardRequests(api: FastifyInstance, port: Port, proxies: readonly string[]): void {
  const agent = new Agent({ keepAlive: true, maxSockets: MAX_CONNECTIONS });
  // Answered in a hook, which comes before the body is read.
  const onRequest = async (request: FastifyRequest, reply: FastifyReply): Promise<void> =>
    forward(request, reply, port(), agent);
  for (const url of ["/rollup", "/rollup/*"]) api.all(url, { onRequest }, () => undefined);

  const upgraded = new Set<Duplex>();
  api.server.on("upgrade", (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    upgraded.add(socket);
    socket.on("error", () => socket.destroy()).once("close", () => upgraded.delete(socket));
    forwardUpgrade(request, socket, head, port(), addressBehind(proxies, request));
  });
  api.addHook("preClose", async () => {
    for (const socket of upgraded) socket.destroy();
    agent.destroy();
  });
}

async function forward(
  { raw, ip }: FastifyRequest,
  reply: FastifyReply,
  port: number | undefined,
  agent: Agent,
): Promise<void> {
  const answer = port === undefined ? undefined : await ask(raw, reply, { port, agent, ip });
  if (answer === undefined) {
    const message = "the sequencer is restarting: send the same request again in a few seconds";
    await answerHttpError(reply.header("access-control-allow-origin", "*"), new HttpError(503, "BUSY", message));
    return;
  }
  reply.hijack();
  // If the thread has refused a body that it did not read, the client must not send the rest of it.
  const closes = answer.headers.connection === "close" && { connection: "close" };
  reply.raw.writeHead(answer.statusCode as number, { ...withoutConnection(answer), ...closes });
  answer.on("error", () => reply.raw.destroy()).pipe(reply.raw);
}

/** Resolves to the beginning of the thread's answer; undefined if there is none. */
function ask(
  request: IncomingMessage,
  reply: FastifyReply,
  { port, agent, ip }: { readonly port: number; readonly agent: Agent; readonly ip: string },
): Promise<IncomingMessage | undefined> {
  return new Promise((resolve) => {
    const headers = { ...withoutConnection(request), "x-forwarded-for": ip };
    const onward = httpRequest({ host: LOOPBACK, port, agent, method: request.method, path: request.url, headers });
    onward.once("response", resolve).on("error", () => resolve(undefined));
    reply.raw.once("close", () => {
      if (!reply.raw.writableFinished || !request.complete) onward.destroy();
    });
    request.pipe(onward);
  });
}

function withoutConnection({ headers }: IncomingMessage): OutgoingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !NOT_FORWARDED.includes(name)));
}

function forwardUpgrade(
  { method, url, headers }: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  port: number | undefined,
  client: string,
): void {
  if (port === undefined) return void socket.destroy();
  const onward = connect({ host: LOOPBACK, port, noDelay: true });
  const lines = Object.entries({ ...headers, "x-forwarded-for": client }).map(([name, value]) => `${name}: ${value}`);
  onward.write([`${method} ${url} HTTP/1.1`, ...lines, "", ""].join("\r\n"), "latin1");
  onward.write(head);
  onward.on("error", () => onward.destroy()).once("close", () => socket.destroy());
  socket.once("close", () => onward.destroy());
  socket.pipe(onward).pipe(socket);
}
