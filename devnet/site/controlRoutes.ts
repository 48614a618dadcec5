import type { FastifyInstance } from "fastify";
import * as z from "zod";
import { HttpError, notFound, parseRequest } from "../../runtime/http/httpError";
import { address as account } from "../../runtime/json";
import { Mutex } from "../../sdk/mutex";

const faucetBody = z.strictObject({ address: account });
/**
 * The body of a request to move the clock. The minimum of 8 days exceeds the week for which a signer set is valid,
 * which `passTime` relies on.
 */
const clockBody = z.strictObject({ days: z.int().min(8).max(3_650) });
const jobParams = z.strictObject({ job: z.coerce.number() });

/** The controls that the web app offers on a local network: a faucet, and moving the clock forward. */
export interface Controls {
  giveTestFunds(address: string): Promise<void>;
  passDays(days: number): Promise<void>;
}

/**
 * Adds the routes for the faucet and the clock. These actions can outlast an HTTP request, so each one runs as a job
 * that the web app polls. Jobs run one at a time.
 */
export function controlRoutes(app: FastifyInstance, controls: () => Controls | undefined): void {
  const jobs: { readonly isDone: boolean; readonly failure?: string }[] = [];
  const mutex = new Mutex();
  const start = (work: (present: Controls) => Promise<void>): { readonly job: number } => {
    const present = controls();
    if (present === undefined) throw new HttpError(503, "BUSY", "the network is starting");
    const job = jobs.push({ isDone: false }) - 1;
    mutex
      .runExclusive(() => work(present))
      .then(
        () => {
          jobs[job] = { isDone: true };
        },
        (error: unknown) => {
          jobs[job] = { isDone: true, failure: String(error).slice(0, 300) };
        },
      );
    return { job };
  };
  app.post("/local/faucet", async (request) => {
    const { address } = parseRequest(faucetBody, request.body);
    return start((present) => present.giveTestFunds(address));
  });
  app.post("/local/clock", async (request) => {
    const { days } = parseRequest(clockBody, request.body);
    return start((present) => present.passDays(days));
  });
  app.get("/local/jobs/:job", async (request) => {
    const job = jobs[parseRequest(jobParams, request.params).job];
    if (job === undefined) throw notFound("UNKNOWN_JOB", "there is no such job");
    return job;
  });
}
