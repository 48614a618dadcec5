import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { PUSH_ALERTS } from "./declaredAlerts";
import { PUSH_METRICS } from "./declaredMetrics";
import { PUSH_ROUTES } from "./declaredRoutes";
import { pushSection } from "./pushConfig";

export const PUSH = {
  name: "push",
  description: "send Web Push notifications about turns, invitations, savings accounts and cover claims",
  settings: pushSection,
  role: "web",
  portOffset: 11,
  ready: "/health",
  store: {
    description: "The players' subscriptions, and the encrypted key that signs notifications.",
    sqlite: "push/push.sqlite",
  },
  routes: PUSH_ROUTES,
  metrics: [...SERVER_METRICS, PUSH_METRICS],
  alerts: PUSH_ALERTS,
} as const satisfies ServiceDeclaration;
