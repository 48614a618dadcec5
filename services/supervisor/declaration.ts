import { CHECK_METRICS } from "../../runtime/metrics/declared/checks";
import { BUILD_METRICS } from "../../runtime/metrics/declared/server";
import type { ServerDeclaration } from "../site/serviceDeclaration";
import { SUPERVISOR_ALERTS } from "./declared/alerts";
import { SITE_METRICS } from "./declared/metrics";
import { SUPERVISOR_ROUTES } from "./declared/routes";
import { monitorSection } from "./monitorSettings";

/** The supervisor's section in `site.yaml` is `monitor`. */
export const SUPERVISOR = {
  name: "supervisor",
  description: "run the preflight checks, then start and supervise all services",
  settings: monitorSection,
  portOffset: 1,
  store: {
    description:
      "The transactions of the first start. The site facts and the secret that signs tokens are in files of their " +
      "own.",
    sqlite: "launch.sqlite",
  },
  routes: SUPERVISOR_ROUTES,
  metrics: [BUILD_METRICS, CHECK_METRICS, SITE_METRICS],
  alerts: SUPERVISOR_ALERTS,
} as const satisfies ServerDeclaration;
