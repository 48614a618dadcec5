import type { FastifyInstance } from "fastify";
import { acceptTokens } from "../../../runtime/http/client";
import { createHttpApi } from "../../../runtime/http/httpApi";
import type { SocketHandler } from "../../../runtime/http/socketServer";
import { pingRoute } from "../probe/ping";
import { assembleSequencer, type RunningSequencer, type SequencerRunDeps } from "../sequencer/runSequencer";
import type { ForwardedResponse, ForwardedRequest } from "./forwardRequests";
import type { ThreadPorts } from "./threadPorts";

/** A sequencer that handles the HTTP requests and WebSocket messages forwarded by the main thread. */
export interface ServedSequencer extends Pick<RunningSequencer, "sequencer" | "work"> {
  readonly sockets: SocketHandler;
  respond(request: ForwardedRequest): Promise<ForwardedResponse>;
}

/**
 * Assembles a sequencer and its HTTP routes without listening on a port. If the chain is unavailable, waits for it
 * until `signal` aborts.
 */
export async function serveSequencer(
  deps: SequencerRunDeps & { readonly probeKey: string },
  { log, sendToSockets }: Pick<ThreadPorts, "log" | "sendToSockets">,
  signal: AbortSignal,
): Promise<ServedSequencer> {
  const { sequencer, routes, sockets, work } = await assembleSequencer(deps, signal);
  const api = createHttpApi([], log);
  acceptTokens(api.server, deps.tokens);
  routes(api);
  pingRoute(api, deps.probeKey);
  await api.ready();
  return { sequencer, work, sockets: sockets(sendToSockets), respond: (request) => handleRequest(api, request) };
}

/** Handles a forwarded request by injecting it into `api`. */
export async function handleRequest(
  api: FastifyInstance,
  { method, url, ip, token, contentType, body }: ForwardedRequest,
): Promise<ForwardedResponse> {
  const response = await api.inject({
    ...{ method, url, remoteAddress: ip, validate: false },
    headers: {
      ...(contentType !== undefined && { "content-type": contentType }),
      ...(token !== undefined && { authorization: `Bearer ${token}` }),
    },
    ...(body !== undefined && { payload: Buffer.from(body.buffer, body.byteOffset, body.length) }),
  });
  const type = response.headers["content-type"];
  return {
    status: response.statusCode,
    contentType: type === undefined ? undefined : String(type),
    body: response.body,
  };
}
