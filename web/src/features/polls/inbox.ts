import type { Page } from "../../../../protocol/api/indexerApi";
import type { ListedPoll, PollList } from "../../../../protocol/apps/polls/pollsApi";
import { ask } from "../../../../sdk/site/server";
import { homeChain } from "../../chain/deployedApps";
import { server } from "../../chain/networkState";
import type { InboxSource } from "../../chain/webApps";

/** Maximum number of an account's newest polls that the inbox checks in each list. */
const MAX_POLLS = 5;

const pollEntries = () => import("./pollEntries");

async function listed(account: string, list: PollList): Promise<readonly ListedPoll[]> {
  const { rows } = await ask<Page<ListedPoll>>(server, `/api/polls?account=${account}&list=${list}&limit=${MAX_POLLS}`);
  return rows.slice(0, MAX_POLLS);
}

/** Reports the polls that the account can join or vote in. */
export const INBOX: InboxSource = {
  topics: (account) => [account],
  async due(account) {
    const polls = (await Promise.all([listed(account, "own"), listed(account, "known")])).flat();
    if (polls.length === 0) return { entries: [] };
    return { entries: await (await pollEntries()).duePolls(polls), topics: [homeChain().optional?.Polls] };
  },
  unsolicited: async (account) => (await pollEntries()).strangersPolls(await listed(account, "strangers")),
};
