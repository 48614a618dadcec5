import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { liveSection } from "./liveConfig";

export const LIVE = {
  name: "live",
  description: "referee real-time matches",
  settings: liveSection,
  role: "web",
  portOffset: 14,
  ready: "/health",
  isUrgent: true,
  stopsFirst: true,
} as const satisfies ServiceDeclaration;
