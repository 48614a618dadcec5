import type { ErrorCatalogue } from "./explanation";

/** Errors of pledges, revenue, vesting and airdrops. */
export const STAKING_ERRORS: ErrorCatalogue = {
  CoreNotOpen: ["core nodes are not open to all yet", "they open once that many cellular nodes were pledged in all"],
  NodeCapReached: ["every place is taken", "wait until a node gives its place up: ended and withdrawn, or idle"],
  WrongNodeState: ["the node is in another state", "its place was given up, or it was renewed, withdrawn or slashed"],
  PokeFirst: ["too many positions have ended since the last call", "send poke(100) to the pool, then try again"],
  EmissionEndsTooEarly: ["the rewards are funded until then only", "ask for less, or wait for the next funding"],
  EpochsOpen: ["earlier weeks are not settled", "settle them first: revenue:close-epoch"],
  NothingToClaim: ["there is nothing to claim", "it was paid already, or nothing was funded while it ran"],
  TokenNeverAllowed: ["no revenue ever came in this token", "check the token's address"],
  AlreadyClaimed: ["this entry is paid already", "every entry is paid once"],
  ClaimNotSigned: ["the signature is not the account's for this claim", "run without --signature to see what it signs"],
  ProofMismatch: ["the proof does not lead to the round's root", "use the tree of this round"],
  RoundExhausted: [
    "the round has too little left",
    "it was funded with less than its list sums to: TREASURER can add to it (topUp)",
  ],
};
