import type { WebApp } from "../../chain/webApps";
import { t } from "../../ui/language";

/** Web app module for secret polls. */
export const POLLS_APP: WebApp = {
  contract: "Polls",
  pages: {
    "/polls": async () => (await import("./PollsPage")).PollsPage,
    "/polls/new": async () => (await import("./NewPollPage")).NewPollPage,
    "/polls/:id": async () => (await import("./PollPage")).PollPage,
  },
  parentTab: "/earn",
  links: ({ StakeGovernor }) => ({ [StakeGovernor ? "governance" : "earn"]: { "/polls": t("Polls") } }),
  chat: {
    teamLinks: (team, members) => ({ [`/polls/new?team=${team}&members=${members.join()}`]: t("Poll the team") }),
    labelOf: (path) => (/^\/polls\/0x[0-9a-f]{64}$/.test(path) ? t("Join my anonymous poll") : undefined),
  },
  inbox: async () => (await import("./inbox")).INBOX,
  directory: async () => (await import("./directory")).DIRECTORY,
  explorer: async () => (await import("./explorer")).EXPLORER,
};
