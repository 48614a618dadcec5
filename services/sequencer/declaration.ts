import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { sequencerSection } from "./sequencerSettings";

export const SEQUENCER = {
  name: "sequencer",
  description: "order, execute and post layer 2 transactions",
  settings: sequencerSection,
  role: "sequencer",
  portOffset: 2,
  ready: "/ready",
  store: {
    description:
      "The transactions that it has sent to layer 1, its log of accepted layer 2 transactions, and the state of " +
      "layer 2. The log cannot be rebuilt from the chain.",
    sqlite: "sequencer/store.sqlite",
  },
} as const satisfies ServiceDeclaration;
