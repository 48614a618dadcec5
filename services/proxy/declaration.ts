import { BUILD_METRICS } from "../../runtime/metrics/declared/server";
import type { ServerDeclaration } from "../site/serviceDeclaration";
import { PROXY_ALERTS } from "./declaredAlerts";
import { PROXY_METRICS } from "./declaredMetrics";
import { PROXY_ROUTES } from "./declaredRoutes";
import { proxySection } from "./proxyConfig";

/** The reverse proxy runs apart from the supervisor. Its `portOffset` is that of `proxy.monitorPort`. */
export const PROXY = {
  name: "proxy",
  description: "run the reverse proxy (HAProxy), and obtain and renew its TLS certificates (lego)",
  settings: proxySection,
  portOffset: 9,
  store: {
    description:
      "The ACME account, and the certificates with their private keys. The proxy obtains new ones if they are lost.",
  },
  routes: PROXY_ROUTES,
  metrics: [BUILD_METRICS, PROXY_METRICS],
  alerts: PROXY_ALERTS,
} as const satisfies ServerDeclaration;
