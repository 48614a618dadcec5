import type { ErrorCatalogue } from "./explanation";

/** Errors of `ValidatorRegistry` and `Delegation`. */
export const VALIDATOR_ERRORS: ErrorCatalogue = {
  CommissionChangeTooEarly: ["the commission was changed a short while ago", "one change in 24 hours"],
  CommissionChangeTooLarge: ["the step is too large", "change it in steps, one in 24 hours"],
  CommissionOutOfRange: ["the commission is above the pool's maximum", "that was fixed at the registration"],
  NoReward: ["nothing is to be paid", "rewards are settled by epoch: wait for the next"],
  PoolClosed: ["this validator has left", "choose another"],
  PoolFullySlashed: ["this validator's bond was slashed to nothing", "choose another"],
  UnknownPool: ["no validator has registered with this account", "check the address"],
  StillUnbonding: ["the COS is still bonded", "wait until the time that the error names"],
  UnknownUnbonding: ["there is no unbonding of this number, or it is paid", "list them: validator:undelegate"],
  NotSignedBySigner: ["the signer's consent does not fit", "it is of another key, another account or another registry"],
  SignerTaken: ["this signing key has an operator", "a key belongs to one operator for good: make a new one"],
  ReturnTooLate: ["eight hours have passed", "the operator can only be closed"],
  ProposalExpired: ["the vote is over", "the candidate can ask again"],
  ProposalOpen: ["a vote runs already", "the members can still vote"],
  PublishedTooEarly: ["the last epoch was published a short while ago", "wait until the time that the error names"],
  SetSizeOutOfRange: ["the set has too few or too many signers", "change the number of seats"],
  AlreadySet: ["the deployment has set this permanently", "nothing to do"],
  WrongCaller: ["only the named contract may call this", "no role can act in its place"],
  JailTooEarly: ["the guardian jails one member a day", "wait until then; if more keys are stolen, pause the lanes"],
  TooFewOperators: ["there are too few operators for a set", "more operators have to register"],
};
