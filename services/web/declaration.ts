import type { ServiceDeclaration } from "../site/serviceDeclaration";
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
} as const satisfies ServiceDeclaration;
