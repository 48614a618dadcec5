import { currentSite } from "../../chain/currentSite";
import { gather } from "../../chain/position";
import type { Site } from "../../chain/site";
import type { InboxEntry } from "../../chain/webApps";
import { t } from "../../ui/language";
import { isSameAddress } from "../../ui/text";
import { readClaims, readClub, readPerson, type Club, type Person } from "./clubs";

type Titles = (site: Site, club: Club, me: Person) => Promise<readonly string[]>;

/** Reads each club and the account's membership, and returns one entry for each title that `titlesOf` finds. */
function entriesOf(ids: readonly bigint[], account: string, titlesOf: Titles): Promise<readonly InboxEntry[]> {
  const site = currentSite.value;
  const read = async (id: bigint): Promise<readonly InboxEntry[]> => {
    const club = site && (await readClub(site, id));
    if (!site || !club) return [];
    const me = await readPerson(site, club, account);
    // Club names are untrusted text, so only members see them.
    const detail = (club.members.includes(me) && club.name) || t("Club {id}", { id });
    const titles = await titlesOf(site, club, me);
    return titles.map((title) => ({ key: `club ${id} ${title}`, title, detail, href: `/cover/${id}` }));
  };
  // One club with a broken token must not hide the others.
  return gather(ids, (id) => read(id).catch(() => []));
}

/** Returns entries for the clubs in which a claim needs the account's vote, or its balance is below the cap. */
export const dueInClubs = (ids: readonly bigint[], account: string): Promise<readonly InboxEntry[]> =>
  entriesOf(ids, account, async (site, club, { status }) => {
    const needsVote = (await readClaims(site, club)).some(
      ({ payers, isVoting }) =>
        isVoting && payers.some(({ address, vote }) => isSameAddress(address, account) && vote === undefined),
    );
    return [
      ...(needsVote ? [t("A claim needs your vote")] : []),
      ...(status === "short" ? [t("Your cover needs a deposit")] : []),
    ];
  });

/** Returns entries for the clubs whose invitation to the account is still open. */
export const invitations = (ids: readonly bigint[], account: string): Promise<readonly InboxEntry[]> =>
  entriesOf(ids, account, async (_site, _club, { status }) =>
    status === "invited" ? [t("You are invited to a club")] : [],
  );
