import { once } from "node:events";
import { RelayerError } from "../../runtime/errors";
import type { Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import type { WebConfig } from "./webConfig";
import { buildWeb } from "./webServer";

/** Serves the pages. Throws CONFIG_INVALID if the port is taken. */
export async function startWeb(config: WebConfig, log: Log): Promise<Started> {
  const { host, port } = config;
  const app = await buildWeb(config, systemClock, log);
  const address = await app.listen({ host, port }).catch((error: NodeJS.ErrnoException): never => {
    if (error.code !== "EADDRINUSE") throw error;
    const taken = `port: ${host}:${port} is in use: choose another one, or stop what listens there`;
    throw new RelayerError("CONFIG_INVALID", taken, { cause: error });
  });
  return {
    address,
    parts: [async (signal) => signal.aborted || once(signal, "abort")],
    closables: [{ name: "web", close: () => app.close() }],
  };
}
