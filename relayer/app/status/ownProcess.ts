import { within } from "../../../runtime/async/abort";
import { serviceFetch } from "../../../runtime/http/fetchFor";
import type { RelayerConfig } from "../../config/config";
import { progressResponseSchema, type RollupProgress } from "../../layer2/follower/nodeMessages";
import { ROLE_STATUS_PATH, type RoleStatus } from "../../layer2/probe/roleMonitor";

/** Timeout of requests to a process on this machine. */
const TIMEOUT_MS = 5_000;

/** The state of the local relayer process that runs with this configuration, as reported by its HTTP API. */
export type OwnProcess =
  | { readonly kind: "unavailable" }
  | {
      readonly kind: "responding";
      readonly ready: boolean;
      readonly reasons: readonly string[];
      /**
       * The process's progress in re-executing the rollup. Undefined if it does not follow a rollup or has not polled
       * it yet.
       */
      readonly progress: RollupProgress | undefined;
      /** The role of the process's sequencer. Undefined if it has none. */
      readonly sequencer?: RoleStatus;
    };

/** URL of the relayer's API on this machine. */
function ownUrl({ host, port }: RelayerConfig["api"]): string {
  const everywhere: Readonly<Record<string, string>> = { "0.0.0.0": "127.0.0.1", "::": "::1" };
  const reached = everywhere[host] ?? host;
  return `http://${reached.includes(":") ? `[${reached}]` : reached}:${port}`;
}

const getOwn = (api: RelayerConfig["api"], path: string, signal: AbortSignal) =>
  serviceFetch(ownUrl(api) + path, { method: "GET", headers: {}, signal });

/** Returns the local relayer process's metrics in Prometheus text format, or an empty string if it does not respond. */
export function ownMetrics({ api }: RelayerConfig, signal: AbortSignal): Promise<string> {
  return within(TIMEOUT_MS, signal, async (limited) => (await getOwn(api, "/metrics", limited)).text()).catch(() => "");
}

export async function askOwnProcess(config: RelayerConfig, signal: AbortSignal): Promise<OwnProcess> {
  try {
    return await within(TIMEOUT_MS, signal, async (limited) => {
      const get = (path: string) => getOwn(config.api, path, limited);
      const response = await get("/ready");
      const { ready, reasons } = JSON.parse(await response.text()) as {
        readonly ready: boolean;
        readonly reasons: string[];
      };
      const followed = await get("/rollup/progress");
      const progress = followed.ok ? progressResponseSchema.parse(JSON.parse(await followed.text())) : undefined;
      const role = config.roles.sequencer ? await get(ROLE_STATUS_PATH) : undefined;
      return {
        kind: "responding",
        ready,
        reasons,
        ...(role?.ok === true && { sequencer: JSON.parse(await role.text()) as RoleStatus }),
        progress: progress && { ...progress, invalidBatch: progress.invalidBatch },
      };
    });
  } catch {
    signal.throwIfAborted();
    return { kind: "unavailable" };
  }
}
