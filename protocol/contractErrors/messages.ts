import type { ErrorCatalogue } from "./explanation";

/** Errors of a `Gateway`. */
export const MESSAGE_ERRORS: ErrorCatalogue = {
  UnknownLane: ["there is no lane to this chain", "choose another chain", "qcp:status lists the open lanes"],
  LaneExists: ["a lane to this chain already exists", "a lane can be opened only once"],
  LaneFull: ["the lane has too many pending messages", "try again after some have been delivered"],
  LanePaused: [
    "the lane between these chains is paused",
    "try again after it has been resumed",
    "an account with the RECOVERY role can resume it",
  ],
  LimitsUndeliverable: [
    "a message at these limits would not fit in a delivery transaction",
    "lower maxGas or maxBytes",
  ],
  GasLimitTooHigh: ["the gas limit exceeds the lane's maximum", "lower it", "qcp:status shows the lane's limits"],
  PayloadTooLong: ["the payload exceeds the lane's maximum size", "shorten it", "qcp:status shows the lane's limits"],
  DeadlineOutOfRange: ["the deadline is in the past, or too far in the future", "choose a time in the near future"],
  MessageExpired: ["the message has expired", "it cannot be delivered after the deadline that its sender set"],
  WrongFee: ["the amount sent does not match the current bridge fee", "check the new fee and try again"],
  InvalidTopUp: ["the top-up amount is invalid", "use a whole number of mwei (10^6 wei)"],
  NotPending: ["the message has already been acknowledged", "check its status", "use qcp:status"],
  NotRetriable: [
    "the message cannot be retried",
    "it never failed, was already retried, or can be reclaimed on the source chain",
  ],
  RetryFailed: ["the recipient still rejects the message", "retry once the recipient can accept it"],
  AccumulatorMismatch: ["the messages do not match the signed lane header", "fetch the messages and signatures again"],
  EpochNotAccepted: [
    "the gateway does not accept signatures from this epoch",
    "collect signatures from the current signer set",
  ],
  EpochsBegun: ["the gateway already has a signer set", "its registry can only be set before the first epoch"],
  TooFewSignersRetained: [
    "the restored set could reach a quorum with a third or less of the last elected set",
    "keep more keys from the last elected set, even lost ones, or add fewer new keys",
  ],
  EpochNotNewer: ["the gateway has already rotated to this epoch or a later one", "no action is needed"],
  RotationTooEarly: ["the gateway rotated its signer set too recently", "try again later"],
  InvalidRecipient: ["the receiver is the zero address", "specify a receiver"],
  InvalidAttribute: ["an attribute of the message is malformed", "correct the attribute"],
  DuplicateAttribute: ["the message has the same attribute twice", "list each attribute once"],
  UnsupportedAttribute: ["the gateway does not support an attribute of the message", "leave it out"],
};
