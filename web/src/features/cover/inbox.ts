import type { NamedEvent } from "../../../../protocol/api/indexedEvents";
import type { Page } from "../../../../protocol/api/indexerApi";
import { ask } from "../../../../sdk/site/server";
import { homeChain } from "../../chain/deployedApps";
import { server } from "../../chain/networkState";
import type { InboxSource } from "../../chain/webApps";

/** Maximum number of an account's newest clubs, and of its newest invitations, that the inbox checks. */
const MAX_CLUBS = 5;

type Membership = "MemberJoined" | "MemberInvited";

const clubEntries = () => import("./clubEntries");

async function clubsOf(account: string, event: Membership): Promise<readonly bigint[]> {
  const path = `/api/events?name=${event}&address=${account}&limit=${MAX_CLUBS}`;
  const { rows } = await ask<Page<NamedEvent<Membership>>>(server, path);
  return [...new Set(rows.slice(0, MAX_CLUBS).map(({ args }) => BigInt(args.clubId)))];
}

/** Reports the claims that the account can vote on, the clubs in which its cover is paused, and its invitations. */
export const INBOX: InboxSource = {
  topics: (account) => [account],
  async due(account) {
    const clubs = await clubsOf(account, "MemberJoined");
    if (clubs.length === 0) return { entries: [] };
    return { entries: await (await clubEntries()).dueInClubs(clubs, account), topics: [homeChain().optional?.Mutual] };
  },
  unsolicited: async (account) => (await clubEntries()).invitations(await clubsOf(account, "MemberInvited"), account),
};
