import type { ErrorCatalogue } from "../../contractErrors/explanation";

/** Errors of `Polls`. */
export const POLL_ERRORS: ErrorCatalogue = {
  PollExists: ["the account has already created this poll", "choose another salt"],
  LengthOutOfRange: [
    "the poll's question, choices or member list is too short or too long",
    "use a question of up to 400 bytes, 2 to 8 choices of up to 100 bytes each, and 5 to 128 members",
  ],
  MembersNotAscending: [
    "the member list is out of order, or contains a duplicate or the zero address",
    "sort the addresses, and list each once",
  ],
  WrongPrepayment: [
    "the value sent does not match the poll's prepayment",
    "send the registration and voting payments for every member",
  ],
  WrongPollStage: [
    "this action is not allowed in the poll's current stage",
    "check whether the poll is in registration, in voting or over",
  ],
  SeatNotOpen: [
    "the member has already registered, or is not on the poll's list",
    "each member can register only once",
  ],
  NoMemberConsent: [
    "the member has not signed for this key and payee",
    "send from the member's account, or ask the member to sign",
  ],
  InvalidCurvePoint: [
    "a key or tag is not a point on the curve",
    "provide both coordinates of a BN254 point, reduced modulo the field prime",
  ],
  RingKeyNotProven: [
    "the proof of key ownership is invalid",
    "create it with the key's secret, for this poll and member",
  ],
  RingKeyRepeated: ["this key is already registered in the poll", "derive a key from the member's own secret"],
  UnknownChoice: ["the poll has no such choice", "choice indexes start at 0"],
  TagUsed: ["this member has already voted", "a vote cannot be changed"],
  InvalidRingSignature: [
    "the ballot's ring signature is invalid",
    "sign again using all of the poll's registered keys",
  ],
  NotPollCreator: ["only the poll's creator can withdraw the remaining prepayment", "send from that account"],
};
