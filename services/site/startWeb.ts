import { once } from "node:events";
import { RelayerError } from "../../runtime/errors";
import type { Closable } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import type { WebConfig } from "./webConfig";
import { buildWeb } from "./webServer";

/** Starts the web process; `work` serves until its signal aborts. Throws CONFIG_INVALID if the port is taken. */
export async function startWeb(
  config: WebConfig,
  log: Log,
): Promise<{
  readonly address: string;
  readonly work: (signal: AbortSignal) => Promise<void>;
  readonly closables: readonly Closable[];
}> {
  const { host, port } = config;
  const app = await buildWeb(config, systemClock, log);
  const address = await app.listen({ host, port }).catch((error: NodeJS.ErrnoException): never => {
    if (error.code !== "EADDRINUSE") throw error;
    const taken = `port: ${host}:${port} is in use: choose another one, or stop what listens there`;
    throw new RelayerError("CONFIG_INVALID", taken, { cause: error });
  });
  return {
    address,
    work: async (signal) => {
      if (!signal.aborted) await once(signal, "abort");
    },
    closables: [{ name: "web", close: () => app.close() }],
  };
}
