import { type NamedEvent, nameFilter } from "../../../../protocol/api/indexedEvents";
import { type EventName, type Returned, fieldsOf } from "../../../../protocol/contractAbi";
import { MUTUAL, type MutualAbi } from "../../../../protocol/abi/mutual";
import { QSC } from "../../../../protocol/abi/qsc";
import type { Page } from "../../../../protocol/api/indexerApi";
import {
  claimTimes,
  hasSeat,
  membershipStatusOf,
  type Member,
  type MembershipStatus,
} from "../../../../protocol/apps/cover/club";
import { Contract, timeOf } from "../../chain/chain";
import { askLists } from "../../chain/events";
import { asReverted } from "../../chain/reverted";
import type { Site, Token } from "../../chain/site";
import { ifValid, isSameAddress, shortHex } from "../../ui/text";

/** An account's membership state in a club. */
export interface Person extends Member {
  readonly address: string;
  readonly status: MembershipStatus;
}

/** A club's on-chain state at the block time `now`. */
export interface Club {
  readonly id: bigint;
  readonly now: bigint;
  readonly name: string;
  readonly token: Token;
  readonly cap: bigint;
  /** The remaining cap: the amount per member that claims can still take at this time. */
  readonly room: bigint;
  readonly members: readonly Person[];
}

export interface OpenClaim extends ReturnType<typeof claimTimes> {
  readonly id: bigint;
  readonly claimant: string;
  readonly document: string;
  /** The amount requested per member. `award` is the amount per member that the majority has approved. */
  readonly asked: bigint;
  readonly award: bigint;
  readonly payers: readonly { readonly address: string; readonly vote: bigint | undefined }[];
}

export const mutualOf = ({ home }: Site) => new Contract(home, home.optional?.Mutual ?? "", MUTUAL, [QSC]);

export const lesser = (one: bigint, other: bigint): bigint => (one < other ? one : other);

/**
 * Returns the part of a member's balance that cannot be withdrawn. It is also the maximum that claims can take after
 * the member gives notice.
 */
export const lockedOf = ({ cap, now }: Club, { balance, leavesAt }: Person): bigint =>
  now < leavesAt ? lesser(balance, cap) : 0n;

function personOf(
  address: string,
  state: Returned<MutualAbi, "memberOf">,
  { cap, now }: Pick<Club, "cap" | "now">,
): Person {
  const member = fieldsOf(state);
  return { ...member, address, status: membershipStatusOf(member, cap, now) };
}

/**
 * Returns the token at an address. An unlisted token is labeled with its shortened address, because its symbol could
 * imitate another token's.
 */
async function tokenAt(site: Site, address: string): Promise<Token> {
  const listed = site.listedAt(address);
  if (listed !== undefined) return listed;
  const decimals = await site
    .constant(new Contract(site.home, address, QSC), "decimals")
    .catch((error: { readonly code?: unknown }) => {
      if (error.code !== "BAD_DATA") asReverted(error);
      return 0n;
    });
  return { chain: site.home, address, symbol: shortHex(address), decimals: Number(decimals) };
}

/**
 * Reads a club from the chain, or returns null if it does not exist. A name that is not valid UTF-8 is returned as an
 * empty string.
 */
export async function readClub(site: Site, id: bigint): Promise<Club | null> {
  const mutual = mutualOf(site);
  const [[club, states], room, now] = await Promise.all([
    mutual.read("clubOf", [id]),
    mutual.read("remainingCap", [id]),
    timeOf(site.home),
  ]);
  const { cap } = club;
  if (cap === 0n) return null;
  const members = [...states]
    .map((state, seat) => personOf(club.seats[seat] as string, state, { cap, now }))
    .filter(({ leavesAt }) => now < leavesAt);
  return { id, now, cap, room, members, name: ifValid(() => club.name) ?? "", token: await tokenAt(site, club.token) };
}

export const readPerson = async (site: Site, club: Club, address: string): Promise<Person> =>
  club.members.find((member) => isSameAddress(member.address, address)) ??
  personOf(address, await mutualOf(site).read("memberOf", [club.id, address]), club);

/**
 * Reads all of a club's open claims directly from the chain, so that an indexer cannot hide one. Checking the current
 * members is enough, because a claim never outlasts its claimant's membership.
 */
export async function readClaims(site: Site, { members, now }: Club): Promise<readonly OpenClaim[]> {
  const mutual = mutualOf(site);
  const read = async ({ claimId: id }: Person): Promise<OpenClaim[]> => {
    const {
      claimant,
      document,
      asked,
      openedAt,
      isSettled,
      payers: seats,
      voters,
      votes,
    } = await mutual.read("claimOf", [id]);
    const times = claimTimes({ openedAt, isSettled }, now);
    // A lagging RPC endpoint may not have the claim yet, so do not mark an unknown claim as finished.
    if (!times.isOpen && openedAt !== 0n) site.finished.add(`claim ${id}`);
    if (!times.isOpen) return [];
    const payers = members
      .filter(({ seat }) => hasSeat(seats, seat))
      .map(({ address, seat }) => ({ address, vote: hasSeat(voters, seat) ? votes[Number(seat)] : undefined }));
    return [{ id, claimant, document, asked, payers, award: await mutual.read("awardOf", [id]), ...times }];
  };
  const claims = await Promise.all(
    members.filter(({ claimId }) => claimId !== 0n && !site.finished.has(`claim ${claimId}`)).map(read),
  );
  return claims.flat().sort((one, other) => Number(one.id - other.id));
}

/** Returns the future times at which the status of a member or a claim changes. */
export function deadlinesOf({ members, now }: Club, claims: readonly OpenClaim[]): readonly bigint[] {
  const ofMembers = members.flatMap(({ coveredFrom, leavesAt, motionEndsAt }) => [coveredFrom, leavesAt, motionEndsAt]);
  const ofClaims = claims.flatMap(({ endsAt, expiresAt }) => [endsAt, expiresAt]);
  return [...ofMembers, ...ofClaims].filter((time) => time > now);
}

export const readEvents = <Name extends EventName<MutualAbi>>(
  site: Site,
  name: Name,
  query: string,
): Promise<Page<NamedEvent<Name>>> => askLists(site, `/api/events?${nameFilter(name)}&${query}`);

/**
 * Reads the accounts that are invited to a club or proposed for admission. The indexer supplies their addresses, and
 * their state is read from the chain.
 */
export async function readCandidates(site: Site, club: Club): Promise<readonly Person[]> {
  const pages = await Promise.all(
    (["MemberInvited", "AdmissionBacked"] as const).map((name) =>
      readEvents(site, name, `subject=club:${club.id}&limit=64`),
    ),
  );
  const accounts = new Set(pages.flatMap(({ rows }) => rows.map(({ args }) => args.account)));
  const people = await Promise.all([...accounts].map((account) => readPerson(site, club, account)));
  return people.filter(
    ({ status, motionEndsAt }) => status === "invited" || (status === "outside" && club.now < motionEndsAt),
  );
}
