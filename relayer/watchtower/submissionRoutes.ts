import type { FastifyInstance } from "fastify";
import { clientIp } from "../../runtime/http/clientIp";
import { closingSignal } from "../../runtime/http/closingSignal";
import { toJson } from "../../runtime/json";
import { SUBMISSION_BYTES } from "./submissionMessages";
import type { Submissions } from "./submissions";

/** Adds the routes through which players submit channel states. */
export function submissionRoutes(api: FastifyInstance, submissions: Pick<Submissions, "submit" | "storedState">): void {
  const closing = closingSignal(api);
  // Allow any origin, because submissions are signed by all participants and contain nothing secret.
  const open = { "access-control-allow-origin": "*", "access-control-allow-headers": "content-type" };
  api.options("/channels", async (_request, reply) => reply.headers(open).status(204).send());
  api.post("/channels", { bodyLimit: SUBMISSION_BYTES }, async (request, reply) => {
    reply.headers(open);
    return toJson(await submissions.submit(request.body, clientIp(request.ip), closing));
  });
  api.get("/channels/:chainId/:channelId", async (request, reply) => {
    reply.headers(open);
    return toJson(await submissions.storedState(request.params));
  });
}
