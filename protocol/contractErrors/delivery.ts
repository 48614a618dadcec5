import type { ErrorCatalogue } from "./explanation";

/** Errors of delivering messages and acknowledgments to a `Gateway`, which anyone can do from the explorer. */
export const DELIVERY_ERRORS: ErrorCatalogue = {
  NothingToDeliver: ["someone else has already delivered these messages and acknowledgments", "no action is needed"],
  BatchTooLarge: ["the delivery contains too many messages", "deliver fewer at once"],
  StaleHeader: ["the signed lane header does not cover all of the messages", "fetch the messages and signatures again"],
  MessageOutOfOrder: [
    "the messages do not continue from the last one that was delivered",
    "fetch the messages and signatures again",
  ],
  MessageMalformed: ["the delivery's data is malformed", "fetch the messages and signatures again"],
  DeliveryMalformed: ["the delivery's data is malformed", "fetch the messages and signatures again"],
  InsufficientGas: ["not enough gas is left to execute the message", "try again with a higher gas limit"],
  AckAhead: ["the acknowledgments do not match the messages that were sent", "fetch the messages and signatures again"],
  FailureOutOfRange: [
    "the acknowledgments do not match the messages that were sent",
    "fetch the messages and signatures again",
  ],
  ResultOutOfOrder: [
    "the acknowledgments do not continue from the last one that was recorded",
    "fetch the messages and signatures again",
  ],
  ResultMismatch: [
    "the acknowledgments do not match the signed lane header",
    "fetch the messages and signatures again",
  ],
  SignerBitOutOfRange: [
    "the signatures do not form a quorum of the signer set",
    "collect signatures from the current signer set",
  ],
  WrongSignatureCount: [
    "the signatures do not form a quorum of the signer set",
    "collect signatures from the current signer set",
  ],
  SignaturesLength: [
    "the signatures do not form a quorum of the signer set",
    "collect signatures from the current signer set",
  ],
  InvalidSignature: ["a signature is malformed, or was made by another key", "ask for a new signature"],
  ExchangePayloadMalformed: ["the message is not a valid bridge transfer", "check the message ID"],
  ERC7786RecipientUnauthorizedGateway: [
    "the recipient does not accept messages from this gateway or sender",
    "check that both contracts are linked to each other",
  ],
};
