import { CHECK_METRICS } from "../../runtime/metrics/declared/checks";
import { SERVER_METRICS } from "../../runtime/metrics/declared/server";
import { SIGNER_METRICS } from "../../runtime/metrics/declared/signers";
import type { ServiceDeclaration } from "../site/serviceDeclaration";
import { KEEPER_ROUTES } from "./declaredRoutes";
import { keeperSection } from "./keeperConfig";

export const KEEPER = {
  name: "keeper",
  description: "forward game revenue, execute due savings payments and passed proposals, and submit secret votes",
  settings: keeperSection,
  role: "web",
  portOffset: 7,
  ready: "/health",
  store: {
    description:
      "Its transactions and the data of its jobs, such as the ballots that it has yet to submit. It always uses " +
      "SQLite.",
    sqlite: "keeper/store.sqlite",
  },
  routes: KEEPER_ROUTES,
  metrics: [...SERVER_METRICS, CHECK_METRICS, SIGNER_METRICS],
} as const satisfies ServiceDeclaration;
