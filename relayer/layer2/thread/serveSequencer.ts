import type { SocketHandler } from "../../../runtime/http/socketServer";
import { PING_PATH, pingResponse } from "../probe/ping";
import { Router, type ForwardedRequest, type ForwardedResponse } from "../sequencer/api/router";
import { assembleSequencer, type RunningSequencer, type SequencerRunDeps } from "../sequencer/runSequencer";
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
  const router = new Router(log);
  routes(router);
  router.get(PING_PATH, ({ query }) => pingResponse(query, deps.probeKey));
  const respond: ServedSequencer["respond"] = (request) => {
    sequencer.health.contacted();
    return router.respond(request);
  };
  return { sequencer, work, sockets: sockets(sendToSockets), respond };
}
