import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { botsSection } from "./botsConfig";

export const BOTS = {
  name: "bots",
  description: "play against people at free tables",
  settings: botsSection,
  role: "web",
  portOffset: 10,
  ready: "/health",
  store: {
    description:
      "The bots' seats and the encrypted secrets of their games. The secret from which their keys are derived is " +
      "in a file of its own.",
    sqlite: "bots/bots.sqlite",
  },
} as const satisfies ServiceDeclaration;
