import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { IDENTITY_ROUTES } from "./declaredRoutes";
import { identitySection } from "./identityConfig";

export const IDENTITY = {
  name: "identity",
  description: "sign players in to games on other origins, as an OpenID provider",
  settings: identitySection,
  role: "web",
  portOffset: 8,
  ready: "/health",
  store: {
    description: "Linked logins, the records of the OpenID provider, and its encrypted secrets.",
    sqlite: "identity/identity.sqlite",
  },
  routes: IDENTITY_ROUTES,
  metrics: SERVER_METRICS,
} as const satisfies ServiceDeclaration;
