import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { notFound, parseRequest } from "../../runtime/http/httpError";
import { address as account } from "../../runtime/json";
import { Turns } from "../../sdk/turns";

const faucetBody = z.strictObject({ address: account });
/** More than a signer set's week, which `passTime` relies on. */
const clockBody = z.strictObject({ days: z.int().min(8).max(3_650) });
const jobParams = z.strictObject({ job: z.coerce.number() });

/** Powers over a local network that its pages offer. */
export interface Controls {
  giveTestCoins(address: string): Promise<void>;
  passDays(days: number): Promise<void>;
}

/** Adds faucet and clock. They take longer than a request may, so each is a job that the page polls; one runs at a time. */
export function controlRoutes(app: FastifyInstance, controls: Controls): void {
  const jobs: { readonly isDone: boolean; readonly failure?: string }[] = [];
  const turns = new Turns();
  const start = (work: () => Promise<void>): { readonly job: number } => {
    const job = jobs.push({ isDone: false }) - 1;
    turns.next(work).then(
      () => (jobs[job] = { isDone: true }),
      (error: unknown) => (jobs[job] = { isDone: true, failure: String(error).slice(0, 300) }),
    );
    return { job };
  };
  app.post("/sponsor/faucet", async (request) => {
    const { address } = parseRequest(faucetBody, request.body);
    return start(() => controls.giveTestCoins(address));
  });
  app.post("/sponsor/clock", async (request) => {
    const { days } = parseRequest(clockBody, request.body);
    return start(() => controls.passDays(days));
  });
  app.get("/sponsor/jobs/:job", async (request) => {
    const job = jobs[parseRequest(jobParams, request.params).job];
    if (job === undefined) throw notFound("UNKNOWN_JOB", "there is no such job");
    return job;
  });
}
