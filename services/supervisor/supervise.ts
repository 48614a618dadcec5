import { realpathSync } from "node:fs";
import { watchChecks } from "../../relayer/app/checks/watchChecks";
import { createHttpApi } from "../../runtime/http/httpApi";
import { readResponseText, siteRequest } from "../../runtime/http/httpRequest";
import { listen } from "../../runtime/http/listen";
import type { Started } from "../../runtime/lifecycle";
import { withBuildInfo } from "../../runtime/metrics/buildInfo";
import { CheckMetrics } from "../../runtime/metrics/checkMetrics";
import type { ReadinessReport } from "../../runtime/metrics/readiness";
import { urlOf } from "../site/serverUrl";
import { ServiceProcess, type ProcessDeps } from "./serviceProcess";
import { supervisorChecks } from "./siteChecks";
import type { SiteConfig } from "./siteConfig";
import { SiteMetrics, mergeMetrics } from "./siteMetrics";
import { servicesOf } from "./siteServices";

const RESPONSE_TIMEOUT_MS = 5_000;
const MAX_RESPONSE_BYTES = 4_000_000;
const START_POLL_MS = 200;

/** The status of one service in the supervisor's response to `GET /ready`. */
export interface ServiceReport extends ReadinessReport {
  /** The process ID. Absent while the service is not running. */
  readonly pid?: number | undefined;
  readonly restarts: number;
}

export interface SiteReport extends ReadinessReport {
  readonly services: Readonly<Record<string, ServiceReport>>;
}

/** Sends a GET request and returns the response, or undefined if the request fails or times out. */
export async function ask(
  url: string,
  send = siteRequest,
): Promise<{ readonly ok: boolean; readonly text: string } | undefined> {
  try {
    const response = await send(new URL(url), AbortSignal.timeout(RESPONSE_TIMEOUT_MS));
    return { ok: response.status === 200, text: await readResponseText(response, MAX_RESPONSE_BYTES) };
  } catch {
    return undefined;
  }
}

/**
 * Runs a site's services as child processes, and serves `/health`, `/ready` and `/metrics` for all of them.
 * @param first The services that must be ready before any other one starts.
 */
export async function supervise(site: SiteConfig, deps: ProcessDeps, first: readonly string[] = []): Promise<Started> {
  // Each service is a subcommand of the script that this process runs. Links are resolved now, so that a service that
  // restarts after an upgrade or a rebuild still runs the same version as the others.
  const program = [...process.execArgv, realpathSync(process.argv[1] as string)];
  const children = servicesOf(site).map((service) => ({
    ...service,
    url: urlOf(service),
    process: new ServiceProcess(service.name, [...program, service.name, "--config", site.path, "--supervised"], deps),
  }));
  const report = async (): Promise<SiteReport> => {
    const reports = children.map(async ({ name, url, ready, process }) => {
      const reasons = reasonsOf(await ask(url + ready), process);
      return [name, { ready: reasons.length === 0, reasons, pid: process.pid, restarts: process.restarts }] as const;
    });
    const services = await Promise.all(reports);
    const reasons = services.flatMap(([name, each]) =>
      each.reasons.map((reason) => (reason.startsWith(`${name}: `) ? reason : `${name}: ${reason}`)),
    );
    return { ready: reasons.length === 0, reasons, services: Object.fromEntries(services) };
  };

  const checks = supervisorChecks(site);
  const metrics = new CheckMetrics(withBuildInfo());
  const api = createHttpApi([], deps.log);
  api.get("/health", async () => ({ alive: true }));
  api.get("/ready", async (_request, reply) => {
    const found = await report();
    return reply.status(found.ready ? 200 : 503).send(found);
  });
  api.get("/metrics", async (_request, reply) => {
    const asked = children.map(async ({ name, url }) => [name, (await ask(`${url}/metrics`))?.text ?? ""] as const);
    const own = new SiteMetrics();
    for (const [service, { ready, restarts }] of Object.entries((await report()).services)) {
      own.ready.set({ service }, Number(ready));
      own.restarts.inc({ service }, restarts);
    }
    const texts = [["site", await metrics.registry.metrics()] as const, ...(await Promise.all(asked))];
    const text = `${await own.registry.metrics()}${mergeMetrics(texts)}`;
    return reply.type(own.registry.contentType).send(text);
  });
  return {
    address: await listen(api, site.monitor, "monitor.port"),
    parts: [
      (signal) => runInOrder(children, first, deps.clock, signal),
      (signal) => watchChecks(checks, { ...deps, metrics }, signal),
    ],
    finish: () => Promise.all(children.filter(({ stopsFirst }) => stopsFirst).map(({ process }) => process.finish())),
    closables: [{ name: "monitor", close: () => api.close() }],
  };
}

interface Child {
  readonly name: string;
  readonly url: string;
  readonly ready: string;
  readonly process: ServiceProcess;
}

/**
 * Runs all services until `signal` aborts. If `first` names any, the others start when those are ready, and one after
 * another, so that they leave CPU time for the first players.
 */
async function runInOrder(
  children: readonly Child[],
  first: readonly string[],
  clock: ProcessDeps["clock"],
  signal: AbortSignal,
): Promise<void> {
  const until = async (isDone: () => Promise<boolean>): Promise<void> => {
    while (!signal.aborted && !(await isDone())) await clock.sleep(START_POLL_MS, signal).catch(() => undefined);
  };
  const early = children.filter(({ name }) => first.includes(name));
  const running = early.map(({ process }) => process.run(signal));
  for (const { url, ready } of early) await until(async () => (await ask(url + ready))?.ok === true);
  for (const { url, ready, process } of children.filter((child) => !early.includes(child))) {
    running.push(process.run(signal));
    if (early.length === 0) continue;
    await until(async () => process.lastEnd !== undefined || (await ask(url + ready)) !== undefined);
  }
  await Promise.all(running);
}

function reasonsOf(response: Awaited<ReturnType<typeof ask>>, { pid, lastEnd }: ServiceProcess): readonly string[] {
  if (pid === undefined) {
    return [lastEnd === undefined ? "it has not started yet" : `it ${lastEnd} and will be restarted`];
  }
  if (response === undefined) {
    return [`it is starting or not responding${lastEnd === undefined ? "" : `; it last ${lastEnd}`}`];
  }
  if (response.ok) return [];
  try {
    const { reasons } = JSON.parse(response.text) as ReadinessReport;
    if (reasons.length > 0) return reasons.map(String);
  } catch {
    // An unreadable response is covered by the fallback reason below.
  }
  return ["it is not ready and reported no reason, check its log"];
}
