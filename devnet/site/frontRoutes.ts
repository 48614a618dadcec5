import type { FastifyInstance } from "fastify";
import { createLog } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import { webSettings, type WebConfig } from "../../services/web/webConfig";
import { buildWeb } from "../../services/web/webServer";
import { controlRoutes, type Controls } from "./controlRoutes";

const NOWHERE = "http://127.0.0.1:9";

/** Returns what the local proxy serves itself: the web app without a backend, the faucet and the clock. */
export async function frontRoutes(
  site: Pick<WebConfig, "origin" | "filesOrigin" | "appDirectory" | "network">,
  controls: () => Controls | undefined,
): Promise<FastifyInstance> {
  const app = await buildWeb(
    {
      ...webSettings.parse({}),
      ...site,
      host: "",
      port: 0,
      sequencer: NOWHERE,
      sponsor: NOWHERE,
      indexer: NOWHERE,
      files: NOWHERE,
      rpcUrl: NOWHERE,
      otherChains: {},
    },
    systemClock,
    createLog({ operator: "front", level: "silent" }, process.stdout),
  );
  controlRoutes(app, controls);
  await app.ready();
  return app;
}
