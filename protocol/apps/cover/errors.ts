import type { ErrorCatalogue } from "../../contractErrors/explanation";

/** Errors of `Mutual`. */
export const COVER_ERRORS: ErrorCatalogue = {
  InvalidClubTerms: [
    "the club's terms are invalid",
    "provide a token, a cap above 0, a name of up to 64 letters or 21 Chinese characters, and 2 to 63 other members",
  ],
  NotClubMember: [
    "the account is not a member of this club, or is leaving it",
    "check the account's status",
    "use cover:show",
  ],
  AlreadyInClub: [
    "the account is already invited, a member, or in the process of leaving",
    "list each account once, and leave out your own",
  ],
  NoClubInvitation: [
    "the account has no invitation, or its invitation has expired",
    "ask the members to vote for its admission",
    "use cover:admit",
  ],
  ClubFull: ["the club already has the maximum of 64 members", "wait until a member has left"],
  DepositNotExact: ["the token charges a transfer fee", "create a club that uses another token"],
  TokenShortfall: [
    "the contract holds less of this token than it owes to the clubs",
    "do not deposit, and contact the token's issuer",
  ],
  AboveFreeBalance: [
    "the amount exceeds the unlocked balance",
    "withdraw less, because the cap stays locked until 14 days after you give notice, and the token may add a fee",
  ],
  NotCovered: [
    "the account is not covered",
    "keep a balance of at least the cap for 30 days without giving notice to leave",
  ],
  ClaimStillOpen: ["the member already has an open claim", "settle it once voting has ended", "use cover:settle"],
  PerHeadTooHigh: [
    "the amount per member is too high",
    "claim no more than the cap, and vote for no more than the amount claimed",
  ],
  TooFewPayers: [
    "a claim needs more than half of the other members, and at least two, to be covered",
    "wait until more members are covered, or admit more members",
  ],
  NotClaimPayer: [
    "the account cannot vote on this claim",
    "send from another member who was covered when the claim was opened",
  ],
  ClaimVotingEnded: ["voting on this claim has ended", "settle the claim", "use cover:settle"],
  ClaimVotingRuns: ["voting on this claim is still open", "wait until the claim is 7 days old"],
  ClaimNotOpen: ["the claim is settled, has expired, or does not exist", "check the claim's status", "use cover:show"],
  AwardAboveRoom: [
    "the approved amount exceeds what remains of the cap",
    "wait until more of the cap is available, or let the claimant settle for less",
  ],
};
