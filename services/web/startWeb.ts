import { listen } from "../../runtime/http/listen";
import { untilAborted, type Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import type { WebConfig } from "./webConfig";
import { buildWeb } from "./webServer";

/** Starts the web server. Throws CONFIG_INVALID if the port is already in use. */
export async function startWeb(config: WebConfig, log: Log): Promise<Started> {
  const app = await buildWeb(config, systemClock, log);
  const address = await listen(app, config, "web.port");
  return {
    address,
    parts: [untilAborted],
    closables: [{ name: "web", close: () => app.close() }],
  };
}
