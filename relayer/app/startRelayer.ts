import type { RelayerConfig } from "../config/config";
import { listen } from "../../runtime/http/listen";
import type { Closable, Started, Work } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import type { Metrics } from "../../runtime/metrics/metrics";
import { startCassini } from "../cassini/startCassini";
import { startEvidence } from "../evidence/startEvidence";
import type { Context, Role } from "../role/role";
import { startWatchtower } from "../watchtower/startWatchtower";
import { buildApi } from "./api";
import type { KeyOptions } from "../../runtime/config/keystore";
import { costRecorder } from "./costs/costRecorder";
import { startMonitor } from "./monitor";
import { openContext } from "./openContext";
import { startPruning } from "./pruning";

/** A started relayer whose HTTP API is listening. */
export interface Relayer extends Started {
  readonly metrics: Metrics;
}

/** Assembles a relayer from its configuration: store, chains, roles, API. */
export async function startRelayer(config: RelayerConfig, log: Log, prompt: KeyOptions["prompt"]): Promise<Relayer> {
  const closables: Closable[] = [];
  try {
    const context = await openContext(config, log, prompt, closables);
    const { metrics, txManagers } = context;
    const roles = await startRoles(context, closables);
    const monitor = startMonitor(context, roles);
    const routes = roles.flatMap((role) => role.routes ?? []);
    const api = buildApi({ ...config.api, metrics, log, routes, readiness: monitor.readiness });
    closables.unshift({ name: "api", close: () => api.close() });
    const address = await listen(api, config.api, "api.port");
    const parts = [monitor, ...txManagers.values(), ...roles].map(
      (part): Work =>
        (signal) =>
          part.run(signal),
    );
    const beforeStop: Work = (signal) => Promise.all(roles.map(async (role) => role.beforeStop?.(signal)));
    return { address, metrics, parts, closables, beforeStop };
  } catch (error) {
    for (const { close } of closables) await close();
    throw error;
  }
}

/** Starts the roles. */
async function startRoles(context: Context, closables: Closable[]): Promise<readonly Role[]> {
  const roles: Role[] = [];
  const add = (role: Role): void => {
    roles.push(role);
    const { name, close } = role;
    if (close !== undefined) closables.unshift({ name, close });
  };
  add(startCassini(context));
  add(startWatchtower(context));
  add(startEvidence(context));
  add(startPruning(context, costRecorder(context)));
  const { rollup } = context.config;
  if (rollup === undefined) return roles;
  const { startLayer2 } = await import("../layer2/startLayer2");
  add(await startLayer2(context, rollup));
  return roles;
}
