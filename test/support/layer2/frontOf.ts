import type { FastifyInstance } from "fastify";
import { Router } from "../../../relayer/layer2/sequencer/api/router";
import { forwardRequests } from "../../../relayer/layer2/thread/forwardRequests";
import { createHttpApi } from "../../../runtime/http/httpApi";

/** Returns an HTTP server for some of the sequencer's routes, with both halves in the test's thread. */
export function frontOf(addRoutes: (router: Router) => void): FastifyInstance {
  const log = { error: () => undefined };
  const router = new Router(log);
  addRoutes(router);
  const front = createHttpApi([], log);
  forwardRequests(front, (request) => router.respond(request));
  return front;
}
