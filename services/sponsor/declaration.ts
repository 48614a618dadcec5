import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { sponsorSection } from "./sponsorConfig";

export const SPONSOR = {
  name: "sponsor",
  description: "open accounts for new players, fill fast withdrawals, and force transactions that the sequencer omits",
  settings: sponsorSection,
  role: "web",
  portOffset: 4,
  ready: "/ready",
  isBackground: true,
  store: {
    description:
      "Its transactions, budgets, fast withdrawals and quest progress, and its own copy of the state of layer 2.",
    sqlite: "sponsor/store.sqlite",
  },
} as const satisfies ServiceDeclaration;
