import type { ErrorCatalogue } from "./explanation";

/** Errors of `Mutual`. */
export const COVER_ERRORS: ErrorCatalogue = {
  InvalidClubTerms: [
    "a club cannot have these terms",
    "give a token, a cap above 0, a name of up to 64 bytes, and 2 to 63 friends",
  ],
  NotClubMember: ["the account is no member of this club, or is leaving it", "see cover:show"],
  AlreadyInClub: ["the account is invited, a member, or still leaving", "name each account once, and not yourself"],
  NoClubInvitation: ["the account has no invitation, or it has lapsed", "ask the members to vote with cover:admit"],
  ClubFull: ["all 64 seats of the club are taken", "wait until a member has left"],
  DepositNotExact: ["the token takes a fee on transfer", "found a club in another token"],
  TokenShortfall: ["the token has taken from the clubs' balances", "deposit nothing, and ask its issuer"],
  AboveFreeBalance: ["that is more than is free", "withdraw less: the cap is locked until 14 days after cover:leave"],
  NotCovered: ["the account is not covered", "keep the cap in its balance for 30 days, without a notice"],
  ClaimStillOpen: ["the member has an open claim", "end it with cover:settle after its voting"],
  PerHeadTooHigh: ["the amount per head is too high", "ask for at most the cap, and vote at most what is asked"],
  TooFewPayers: ["fewer than two other members are covered", "wait until they are, or admit more"],
  NotClaimPayer: ["the account has no vote on this claim", "send from another member who was covered at its opening"],
  ClaimVotingEnded: ["the voting on this claim has ended", "end the claim with cover:settle"],
  ClaimVotingRuns: ["the voting on this claim still runs", "wait until it is 7 days old"],
  ClaimNotOpen: ["the claim is settled, has lapsed, or does not exist", "see cover:show"],
  AwardAboveRoom: ["the cap leaves less than was voted", "wait for room, or let the claimant settle for less"],
};
