import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { BOT_DUTIES } from "./botDuties";
import { botsSection } from "./botsConfig";
import { BOTS_ALERTS } from "./declaredAlerts";
import { BOTS_METRICS } from "./declaredMetrics";
import { BOTS_ROUTES } from "./declaredRoutes";

export const BOTS = {
  name: "bots",
  description: "play against people at free tables",
  settings: botsSection,
  role: "web",
  portOffset: 10,
  ready: "/health",
  store: {
    description:
      "The bots' seats and the encrypted secrets of their games. The secret from which their keys are derived is " +
      "in a file of its own.",
    sqlite: "bots/bots.sqlite",
  },
  routes: BOTS_ROUTES,
  duties: BOT_DUTIES,
  metrics: [...SERVER_METRICS, BOTS_METRICS],
  alerts: BOTS_ALERTS,
} as const satisfies ServiceDeclaration;
