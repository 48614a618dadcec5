import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { NOSTR_ROUTES } from "./declaredRoutes";
import { nostrSection } from "./nostrConfig";

export const NOSTR = {
  name: "nostr",
  description:
    "run the Nostr relay for chat and presence in the world, and give ticket holders the keys to locked files",
  settings: nostrSection,
  role: "web",
  portOffset: 6,
  ready: "/health",
  store: {
    description: "Chat messages and other stored events. The key server's key is in a file of its own.",
    sqlite: "nostr/chat.sqlite",
  },
  routes: NOSTR_ROUTES,
  metrics: SERVER_METRICS,
} as const satisfies ServiceDeclaration;
