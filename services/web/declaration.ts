import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { WEB_ROUTES } from "./declaredRoutes";
import { webSection } from "./webConfig";

export const WEB = {
  name: "web",
  description: "serve the web app and proxy its API requests",
  settings: webSection,
  role: "web",
  portOffset: 0,
  ready: "/health",
  store: {
    description: "Invitations and the runs of daily challenges.",
    sqlite: "web/invitations.sqlite",
  },
  routes: WEB_ROUTES,
  metrics: SERVER_METRICS,
} as const satisfies ServiceDeclaration;
