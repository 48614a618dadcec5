import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { pushSection } from "./pushConfig";

export const PUSH = {
  name: "push",
  description: "send Web Push notifications about turns, invitations, savings accounts and cover claims",
  settings: pushSection,
  role: "web",
  portOffset: 11,
  ready: "/health",
  store: {
    description: "The players' subscriptions, and the encrypted key that signs notifications.",
    sqlite: "push/push.sqlite",
  },
} as const satisfies ServiceDeclaration;
