import type { ServiceDeclaration } from "../site/serviceDeclaration";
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
} as const satisfies ServiceDeclaration;
