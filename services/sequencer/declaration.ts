import { DUTIES } from "../../relayer/layer2/sequencer/duties";
import { CHECK_METRICS } from "../../runtime/metrics/declared/checks";
import { RELAYER_METRICS } from "../../runtime/metrics/declared/relayer";
import { SEQUENCER_METRICS } from "../../runtime/metrics/declared/sequencer";
import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import { SIGNER_METRICS } from "../../runtime/metrics/declared/signers";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { SEQUENCER_ALERTS } from "./declaredAlerts";
import { SEQUENCER_ROUTES } from "./declaredRoutes";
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
  routes: SEQUENCER_ROUTES,
  duties: DUTIES,
  metrics: [...SERVER_METRICS, CHECK_METRICS, SIGNER_METRICS, RELAYER_METRICS, SEQUENCER_METRICS],
  alerts: SEQUENCER_ALERTS,
} as const satisfies ServiceDeclaration;
