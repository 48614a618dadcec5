import type { WebApp } from "../../chain/webApps";
import { t } from "../../ui/language";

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
  inbox: async () => (await import("./inbox")).INBOX,
  directory: async () => (await import("./directory")).DIRECTORY,
  explorer: async () => (await import("./explorer")).EXPLORER,
};
