import type { KnownEventName } from "../../../../protocol/abi/all";
import { DEADLINE_PATHS, type Deadline } from "../../../../protocol/api/deadlines";
import type { NamedEvent } from "../../../../protocol/api/indexedEvents";
import { deadlineRoute } from "../../api/queries/deadlines";
import { eventsNamed } from "../../api/queries/events";
import type { IndexerStore } from "../../indexerStore";
import type { Route } from "../../route";

/** Mirrors `VOTING_SECONDS` in `Mutual`. */
const VOTING_SECONDS = 7 * 86_400;
/** Mirrors `NOTICE_SECONDS` in `Mutual`, after which an unsettled claim expires. */
const CLAIM_SECONDS = 14 * 86_400;
/** Bounds the events of one club that are read for a claim. A club has 64 seats. */
const MAX_EVENTS = 512;

type Claim = NamedEvent<"ClaimOpened">;

/** Returns a club's newest events of one name. */
async function ofClub<Name extends KnownEventName>(store: IndexerStore, claim: Claim, name: Name, before?: string) {
  const { rows } = await eventsNamed(store, name, { before, limit: MAX_EVENTS }, `club:${claim.args.clubId}`);
  return rows;
}

/** Returns the members who share the cost of a claim. No seat changes hands while the claim is open. */
async function payersOf(store: IndexerStore, claim: Claim): Promise<string[]> {
  const members = new Map<string, string>();
  for (const { args } of await ofClub(store, claim, "MemberJoined", claim.key)) {
    members.getOrInsert(args.seat, args.member);
  }
  const isPayer = (seat: string): boolean => ((BigInt(claim.args.payers) >> BigInt(seat)) & 1n) === 1n;
  return [...members].flatMap(([seat, member]) => (isPayer(seat) ? [member] : [])).sort();
}

async function deadlineOf(store: IndexerStore, claim: Claim, now: number): Promise<Deadline | undefined> {
  const { claimId: id, clubId: subject, member } = claim.args;
  const votingEndsAt = claim.time + VOTING_SECONDS;
  if (now < votingEndsAt) {
    return { id, kind: "claim", subject, accounts: await payersOf(store, claim), endsAt: votingEndsAt };
  }
  const settled = await ofClub(store, claim, "ClaimSettled");
  if (settled.some(({ args }) => args.claimId === id)) return undefined;
  return { id, kind: "settlement", subject, accounts: [member], endsAt: claim.time + CLAIM_SECONDS };
}

export const CLAIM_DEADLINE_ROUTE: Route = deadlineRoute({
  path: DEADLINE_PATHS.claims,
  summary: "List the claims on which their payers can vote, and those that their claimants have yet to settle",
  event: "ClaimOpened",
  maxSeconds: CLAIM_SECONDS,
  deadlineOf,
});
