import type { DueVotes } from "../../../../protocol/apps/governance/governanceApi";
import { ask } from "../../../../sdk/site/server";
import type { WebApp } from "../../chain/webApps";
import { plural, t } from "../../ui/language";

/** Web app module for governance: proposals, votes, parameters and grants. */
export const GOVERNANCE_APP: WebApp = {
  contract: "StakeGovernor",
  pages: {
    "/govern": async () => (await import("./GovernPage")).GovernPage,
    "/govern/parameters": async () => (await import("./ParametersPage")).ParametersPage,
    "/govern/grants": async () => (await import("./GrantsPage")).GrantsPage,
    "/govern/propose": async () => (await import("./ProposePage")).ProposePage,
    "/govern/:id": async () => (await import("./ProposalPage")).ProposalPage,
  },
  parentTab: "/earn",
  links: () => ({ earn: { "/govern": t("Vote") } }),
  reminder: {
    href: "/govern",
    read: (server, account) => ask<DueVotes>(server, `/api/voters/${account}`),
    label: (votes) => plural(votes, "{count} proposal needs your vote", "{count} proposals need your vote"),
  },
  explorer: async () => (await import("./explorer")).EXPLORER,
};
