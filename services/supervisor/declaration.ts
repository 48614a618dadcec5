import type { ServerDeclaration } from "../site/serviceDeclaration";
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
} as const satisfies ServerDeclaration;
