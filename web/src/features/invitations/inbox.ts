import {
  INVITATIONS_PATH,
  MAX_INVITATIONS,
  invitationPath,
  type Invitation,
} from "../../../../protocol/api/invitations";
import { ask } from "../../../../sdk/site/server";
import { server } from "../../chain/networkState";
import type { InboxEntry, InboxSource } from "../../chain/webApps";
import { t } from "../../ui/language";

const keyOf = (account: string): string => `invitations ${account.toLowerCase()}`;

/**
 * Returns the IDs of the invitations that an account has sent or accepted in this browser. The site does not list them
 * by address, because anyone who knows an ID can take a seat.
 */
const idsOf = (account: string): readonly string[] => localStorage.getItem(keyOf(account))?.match(/\w+/g) ?? [];

/** Adds an invitation to an account's inbox. */
export function keepInvitation(account: string, id: string): void {
  localStorage.setItem(keyOf(account), [...new Set([...idsOf(account), id])].slice(-2 * MAX_INVITATIONS).join());
}

export const readInvitations = (ids: readonly string[]): Promise<readonly Invitation[]> =>
  ask(server, `${INVITATIONS_PATH}?ids=${ids.join()}`);

/** Reads an account's open invitations, and forgets the others. It makes no request if there are none. */
export async function openInvitations(account: string): Promise<readonly Invitation[]> {
  const ids = idsOf(account);
  const found = ids.length === 0 ? [] : await readInvitations(ids);
  const open = found.filter(({ state, host, invitees }) => state === "open" && [host, ...invitees].includes(account));
  const isClosed = (id: string): boolean => ids.includes(id) && open.every((each) => each.id !== id);
  if (open.length < ids.length) localStorage.setItem(keyOf(account), `${idsOf(account).filter((id) => !isClosed(id))}`);
  return open;
}

/** Names the game, the wager and the expiry, which tell one invitation from another. */
async function entryOf(invitation: Invitation, title: string, advice: string): Promise<InboxEntry> {
  const { describeInvitation } = await import("./describeInvitation");
  const { id } = invitation;
  return { key: id, href: invitationPath(id), title, detail: `${await describeInvitation(invitation)} ${advice}` };
}

/** Invitations whose players have all accepted are counted. Those with free seats are only listed. */
export const INVITATIONS: InboxSource = {
  topics: (account) => [account],
  async due(account) {
    const full = (await openInvitations(account)).filter(({ players }) => players !== undefined);
    const entries = full.map((each) =>
      entryOf(
        each,
        each.host === account ? t("Your invitation was accepted") : t("You accepted an invitation"),
        t("Open it to start the game."),
      ),
    );
    const nextSeconds = Math.max(60, Math.min(...full.map(({ expires }) => expires)) - Date.now() / 1_000);
    return { entries: await Promise.all(entries), ...(full.length > 0 && { nextSeconds }) };
  },
  unsolicited: async (account) =>
    Promise.all(
      (await openInvitations(account))
        .filter(({ players }) => players === undefined)
        .map((each) => entryOf(each, t("Pending invitation"), t("Waiting for players to accept."))),
    ),
};
