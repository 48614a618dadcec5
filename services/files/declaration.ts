import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { FILES_ROUTES } from "./declaredRoutes";
import { filesSection } from "./filesConfig";

export const FILES = {
  name: "files",
  description: "store and serve the files of games, parcels, creations and accounts",
  settings: filesSection,
  role: "web",
  portOffset: 5,
  ready: "/health",
  store: {
    description: "The files and their catalog, in a folder or in an S3 bucket.",
  },
  routes: FILES_ROUTES,
  metrics: SERVER_METRICS,
} as const satisfies ServiceDeclaration;
