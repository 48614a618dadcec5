import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { LIVE_ALERTS } from "./declaredAlerts";
import { LIVE_METRICS } from "./declaredMetrics";
import { LIVE_ROUTES } from "./declaredRoutes";
import { liveSection } from "./liveConfig";

export const LIVE = {
  name: "live",
  description: "referee real-time matches",
  settings: liveSection,
  role: "web",
  portOffset: 14,
  ready: "/health",
  isUrgent: true,
  stopsFirst: true,
  routes: LIVE_ROUTES,
  metrics: [...SERVER_METRICS, LIVE_METRICS],
  alerts: LIVE_ALERTS,
} as const satisfies ServiceDeclaration;
