import { DISTRIBUTIONS } from "../../../../protocol/abi/distributions";
import type { IndexerApp } from "../../app";
import "./entities";
import { CREATION_HANDLERS, DISTRIBUTION_HANDLERS, ISSUE_HANDLERS } from "./distributionHandlers";
import { DISTRIBUTION_ROUTES } from "./distributionRoutes";

export const DISTRIBUTION_APP: IndexerApp = {
  name: "distribution",
  contracts: {
    Distributions: {
      abi: DISTRIBUTIONS,
      handlers: DISTRIBUTION_HANDLERS,
      observes: { QSCFactory: CREATION_HANDLERS, QSC: ISSUE_HANDLERS },
    },
  },
  routes: DISTRIBUTION_ROUTES,
};
