import type { ErrorCatalogue } from "./explanation";

/** Errors of staking, revenue, vesting and airdrops. */
export const STAKING_ERRORS: ErrorCatalogue = {
  CoreNotOpen: [
    "core nodes are not open to everyone yet",
    "they open once enough cellular nodes have been staked in total",
  ],
  NodeCapReached: [
    "the maximum number of nodes has been reached",
    "wait until a node ends and is withdrawn, or is removed for being idle",
  ],
  WrongNodeState: [
    "the node's state does not allow this action",
    "it no longer counts toward the cap, or it was renewed, withdrawn or slashed",
  ],
  PokeFirst: [
    "too many expired staking positions are waiting to be settled",
    "update the pool, then try again",
    "call poke(100) on the pool",
  ],
  EmissionEndsTooEarly: [
    "the rewards are not funded for long enough",
    "ask for less, or wait until the pool is funded again",
  ],
  NotEnded: ["the staking position has not ended yet", "wait until it has ended"],
  NotPositionOwner: ["the staking position belongs to another account", "send from the account that staked"],
  UnknownPosition: ["there is no staking position with this ID", "check the ID"],
  PledgeBelowMinimum: ["the amount is below the minimum stake", "stake more"],
  PledgeLocked: ["the staked COS is still locked", "wait until its lock period or cooldown has ended"],
  NodeLocked: ["the node stake is still locked", "wait until its lock period has ended and it is no longer collateral"],
  EpochsOpen: ["earlier revenue periods have not been settled", "settle them first", "use revenue:close-epoch"],
  NothingToClaim: ["there is nothing to claim", "it was paid already, or no rewards were funded during the period"],
  TokenNeverAllowed: ["this token has never been accepted as revenue", "check the token's address"],
  AlreadyClaimed: ["this allocation has already been claimed", "each allocation can be claimed only once"],
  ClaimNotSigned: [
    "the signature does not match this account and claim",
    "sign the claim again",
    "run without --signature to see what to sign",
  ],
  ProofMismatch: ["the proof does not match the round's Merkle root", "use the Merkle tree of this round"],
  RoundExhausted: [
    "the airdrop round does not have enough funds left",
    "it was funded with less than its total, so an account with the TREASURER role must call topUp",
  ],
  UnknownTerm: ["the pool does not offer this lock period", "choose another lock period"],
  PledgeAboveLimit: ["the amount exceeds the maximum for one stake", "split it into several stakes"],
  NoEarlyExit: ["a stake with a lock period cannot be ended early", "withdraw it when the period ends"],
  AlreadyLeft: ["the stake is already unstaking", "withdraw it when its cooldown ends"],
  AlreadyWithdrawn: ["the stake has already been withdrawn", "no action is needed"],
  WrongPledge: ["the BNB sent does not match the node's price", "send exactly the price"],
  PrincipalGone: ["the node stake was already withdrawn, renewed or slashed", "no action is needed"],
  NotIdle: ["the node has not been idle for long enough to be removed", "try again later"],
  NotCore: ["only a core node can serve as collateral", "choose a core node"],
  NodeStillBound: ["the operator's previous node is still collateral", "wait until it is released"],
  NotBound: ["the operator has no node as collateral", "check the address"],
};
