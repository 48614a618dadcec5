import type { DueVotes } from "../../../../protocol/apps/governance/governanceApi";
import { ask } from "../../../../sdk/site/server";
import { server } from "../../chain/networkState";
import type { InboxSource } from "../../chain/webApps";
import { plural } from "../../ui/language";

/** Reports the proposals on which the account can vote and has not voted yet. */
export const INBOX: InboxSource = {
  topics: (_account, { StakeGovernor }) => [StakeGovernor],
  async due(account) {
    const { due, nextSeconds } = await ask<DueVotes>(server, `/api/voters/${account}`);
    const title = plural(due, "{count} proposal needs your vote", "{count} proposals need your vote");
    return { entries: due > 0 ? [{ key: "proposals", title, href: "/govern" }] : [], nextSeconds };
  },
};
