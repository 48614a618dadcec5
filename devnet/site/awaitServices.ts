import { join } from "node:path";
import type { SiteReport } from "../../services/supervisor/supervise";
import { StartError, awaitStart } from "../awaitStart";
import type { RelayerProcess } from "../relayerProcess";

/** A service that ends this many times during one wait is not going to start. */
const MAX_RESTARTS = 3;

type Supervisor = Pick<RelayerProcess, "url" | "directory" | "isRunning">;

export async function reportOf({ url }: Pick<Supervisor, "url">): Promise<SiteReport> {
  return (await (await fetch(`${url}/ready`)).json()) as SiteReport;
}

/**
 * Waits until a site's services are ready.
 * @param names The services to wait for. The default is all of them.
 * @throws `StartError` if the supervisor exits, a service keeps ending, or the site makes no more progress.
 */
export function awaitServices(
  supervisor: Supervisor,
  say: (line: string) => void,
  names?: readonly string[],
): Promise<void> {
  const failure = (cause: string): StartError =>
    new StartError(`The site did not start, because ${cause}\nIts log is ${join(supervisor.directory, "relayer.log")}`);
  let first: SiteReport | undefined;
  const missing = async (): Promise<string | undefined> => {
    if (!supervisor.isRunning()) throw failure("its supervisor has exited.");
    const report = await reportOf(supervisor).catch(() => undefined);
    if (report === undefined) return "its supervisor is not responding";
    first ??= report;
    const reasons: string[] = [];
    for (const [name, service] of Object.entries(report.services)) {
      const restarts = service.restarts - (first.services[name]?.restarts ?? 0);
      if (restarts >= MAX_RESTARTS) throw failure(`the service ${name} keeps ending: ${service.reasons.join("; ")}`);
      if (names?.includes(name) !== false) reasons.push(...service.reasons.map((reason) => `${name}: ${reason}`));
    }
    return reasons.length === 0 ? undefined : reasons.join("; ");
  };
  return awaitStart("the site", missing, { say, pollMs: 200 });
}
