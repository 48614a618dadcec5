import { STAKE_GOVERNOR, type StakeGovernorAbi } from "../../../../protocol/abi/stakeGovernor";
import type { IndexerApp, Naming } from "../../app";
import "./entities";
import { GOVERNANCE_ROUTES } from "./governanceRoutes";
import { VOTE_HANDLERS, governorHandlers } from "./governorHandlers";
import { GOVERNANCE_MIGRATIONS } from "./tables";

export const GOVERNANCE_APP: IndexerApp = {
  name: "governance",
  contracts: {
    StakeGovernor: {
      abi: STAKE_GOVERNOR,
      handlers: governorHandlers(),
      naming: { proposalId: "proposal" } satisfies Naming<StakeGovernorAbi>,
    },
  },
  coreHandlers: { COSStaking: VOTE_HANDLERS, Delegation: VOTE_HANDLERS },
  subjectKinds: ["proposal"],
  migrations: GOVERNANCE_MIGRATIONS,
  routes: GOVERNANCE_ROUTES,
};
