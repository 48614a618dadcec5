import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { INDEXER_ROUTES } from "./declaredRoutes";
import { indexerSection } from "./indexerConfig";

export const INDEXER = {
  name: "indexer",
  description: "index the chains and layer 2, and serve the explorer's API",
  settings: indexerSection,
  role: "web",
  portOffset: 3,
  ready: "/ready",
  isBackground: true,
  store: {
    description:
      "The indexed chains and layer 2, its own copy of the state of layer 2, and signed marketplace orders, which " +
      "are on no chain.",
    sqlite: "indexer/indexer.sqlite",
  },
  routes: INDEXER_ROUTES,
  metrics: SERVER_METRICS,
} as const satisfies ServiceDeclaration;
