import type { ErrorCatalogue } from "./explanation";

/** Errors of `ValidatorRegistry` and `Delegation`. */
export const VALIDATOR_ERRORS: ErrorCatalogue = {
  CommissionChangeTooEarly: [
    "the commission was changed too recently",
    "wait, because the limit is one change in 24 hours",
  ],
  CommissionChangeTooLarge: ["the commission change is too large", "change it in steps, at most once every 24 hours"],
  CommissionOutOfRange: [
    "the commission is above the pool's maximum",
    "the maximum was fixed when the validator registered",
  ],
  NoReward: ["there is no reward to pay", "rewards are settled periodically, so wait for the next settlement"],
  PoolClosed: ["this validator has left the validator set", "choose another validator"],
  PoolFullySlashed: ["this validator's delegation pool was fully slashed", "choose another validator"],
  UnknownPool: ["no validator has registered with this account", "check the address"],
  ZeroBond: ["the amount to bond is zero", "use an amount above 0"],
  ZeroShares: ["there is nothing to undelegate", "check the validator and the amount"],
  SharesExceeded: ["the amount exceeds the delegation", "undelegate less"],
  StillUnbonding: ["the COS is still unbonding", "wait until the unbonding period has ended"],
  UnknownUnbonding: [
    "there is no unbonding request with this number, or it was already paid",
    "check the number",
    "validator:undelegate prints it",
  ],
  NotSignedBySigner: [
    "the signing key's consent is invalid",
    "check that it was signed by this key, for this account and this registry",
  ],
  SignerTaken: [
    "this signing key is already registered to an operator",
    "create a new key, because a key can never be reassigned",
  ],
  ReturnTooLate: ["the seven-day window for returning has passed", "the operator can now only be closed"],
  ProposalExpired: ["voting has ended", "the candidate can apply again"],
  ProposalOpen: ["a vote is already in progress", "validators can still vote in it"],
  PublishedTooEarly: ["the last epoch was published too recently", "try again later"],
  SetSizeOutOfRange: ["the signer set has too few or too many signers", "change the size of the active set"],
  AlreadySet: ["this value was set during the deployment and cannot be changed", "no action is needed"],
  WrongCaller: ["only the designated contract can call this function", "no role can call it instead"],
  EpochNotAccountable: [
    "this signer set contains a slashed key, or is not one of the last two that the registry published",
    "publish a new signer set, and collect its signatures",
  ],
  TooFewOperators: ["there are too few operators to form a signer set", "more operators must register"],
  NotRegistered: ["the account is not a registered validator, or has left", "check the address"],
  WrongOperatorStatus: ["the validator's status does not allow this action", "check its status"],
  LookupInFuture: ["voting power can only be read for a time in the past", "wait a moment and try again"],
};
