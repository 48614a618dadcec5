import { CHECK_METRICS } from "../../runtime/metrics/declared/checks";
import { RELAYER_METRICS } from "../../runtime/metrics/declared/relayer";
import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import { SIGNER_METRICS } from "../../runtime/metrics/declared/signers";
import { SPONSOR_METRICS } from "../../runtime/metrics/declared/sponsor";
import { SENDER_DUTIES } from "../../runtime/txManager/senderDuties";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { SPONSOR_ALERTS } from "./declaredAlerts";
import { SPONSOR_ROUTES } from "./declaredRoutes";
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
  routes: SPONSOR_ROUTES,
  duties: SENDER_DUTIES,
  metrics: [...SERVER_METRICS, CHECK_METRICS, SIGNER_METRICS, RELAYER_METRICS, SPONSOR_METRICS],
  alerts: SPONSOR_ALERTS,
} as const satisfies ServiceDeclaration;
