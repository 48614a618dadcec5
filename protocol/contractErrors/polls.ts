import type { ErrorCatalogue } from "./explanation";

/** Errors of `Polls`. */
export const POLL_ERRORS: ErrorCatalogue = {
  PollExists: ["the account has created this poll before", "choose another salt"],
  LengthOutOfRange: [
    "a text or a list of the poll is too short or too long",
    "give a question of up to 400 bytes, 2 to 8 choices of up to 100, and 5 to 128 members",
  ],
  MembersNotAscending: ["a member is repeated, out of order, or zero", "sort the addresses, and list each once"],
  WrongPrepayment: ["the value is not the poll's prepayment", "send both pays for each member"],
  WrongPollStage: ["the poll is at another stage", "see stageOf: registration, voting, and then the end"],
  SeatNotOpen: ["the poll has no such seat, or the seat has a key", "name the member's place in the list, once"],
  NoMemberConsent: ["the member has not signed for this key and payee", "send from the member, or ask it to sign"],
  InvalidCurvePoint: ["a key or tag is no point of the curve", "give both coordinates of a point of BN254, reduced"],
  RingKeyNotProven: ["the proof of the key is false", "make it with the key's secret, for this poll and member"],
  RingKeyRepeated: ["the ring has this key already", "derive a key from the member's own secret"],
  UnknownChoice: ["the poll has no such choice", "count the choices from 0"],
  TagUsed: ["this key has voted already", "wait for the result: a vote cannot be changed"],
  InvalidRingSignature: ["no key of the ring has signed this ballot", "sign again, for the poll's whole ring"],
  NotPollCreator: ["only its creator takes what is left of a poll's prepayment", "send from that account"],
};
