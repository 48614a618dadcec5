import type { ErrorCatalogue } from "./explanation";

/** Errors of a `Gateway`. */
export const MESSAGE_ERRORS: ErrorCatalogue = {
  UnknownLane: ["there is no lane to this chain", "qcp:status lists those that are open"],
  LaneExists: ["there is a lane to this chain", "a lane is opened once, for good"],
  LaneFull: ["too many messages wait", "send again once some messages have arrived"],
  LanePaused: ["the lane is paused", "RECOVERY can resume it"],
  LimitsUndeliverable: ["no transaction could deliver such a message", "lower maxGas or maxBytes"],
  GasLimitTooHigh: ["the lane allows less gas", "ask for less: see qcp:status for the lane's limits"],
  PayloadTooLong: ["the lane allows fewer bytes", "send less: see qcp:status for the lane's limits"],
  DeadlineOutOfRange: ["the deadline has passed, or is too far", "name a time in the future"],
  MessageExpired: ["the message has expired", "its sender asked for that deadline: it stays undelivered"],
  WrongFee: ["the lane's fees changed meanwhile", "try again"],
  InvalidTopUp: ["the top-up cannot be stored", "name a whole number of mwei (10^-12 of the coin)"],
  NotPending: ["the message's result is known already", "see qcp:status"],
  NotRetriable: [
    "the message cannot be retried",
    "it never failed, was retried already, or is reclaimable on its source",
  ],
  RetryFailed: ["the recipient refuses the message still", "retry once the recipient can take it"],
  AccumulatorMismatch: ["the messages are not those that were signed", "fetch messages and signatures again"],
  EpochNotAccepted: ["the signatures are of a set that has ended", "collect them from the current one"],
  EpochsBegun: ["the gateway has had a signer set", "its registry can be named only before that"],
  TooFewSignersRetained: [
    "a quorum of the restored set could do with a third of the last elected one, or less",
    "keep more keys of that set, lost ones too, or add fewer",
  ],
  EpochNotNewer: ["this rotation has been made already", "nothing to do"],
  RotationTooEarly: ["the gateway rotated a short while ago", "wait until the time that the error names"],
};
