import type { ErrorCatalogue } from "../../contractErrors/explanation";

/** Errors of `Names` and `SavingsModule`. */
export const PEOPLE_ERRORS: ErrorCatalogue = {
  InvalidLabel: [
    "this is not a valid name",
    "use 3 to 32 characters from a-z, 0-9 and single inner hyphens, not starting with 0x",
  ],
  NameTaken: ["this name is already taken", "choose another name"],
  UnknownCommitment: ["no commitment was made for this name, receiver and secret in the last day", "commit again"],
  CommitmentTooYoung: ["a name can only be bought ten seconds after its commitment", "wait a moment and try again"],
  NotNameHolder: ["the account does not own this name", "send from the name's owner"],
  NotADomain: ["only a purchased name can have subnames", "buy a name first"],
  ConsentExpired: ["the receiver's consent to the name has expired", "ask for a new signature"],
  InvalidConsent: [
    "the receiver has not signed for this name",
    "ask the receiver for a signature, or give the name without one",
  ],
  NotSavingsKey: ["only the savings account's main key can do this", "send from that key"],
  NotSafeOwner: [
    "the account is not an owner of this Safe",
    "check the Safe's address, and whether its key was replaced",
  ],
  NotPartner: [
    "the account is not a recovery partner of this savings account",
    "send from an owner of the Safe other than its main key",
  ],
  DelayOutOfRange: ["the delay is too long", "choose at most 30 days"],
  IdleTooShort: ["the inactivity period before a recovery is too short", "choose at least 90 days"],
  AllowanceExceeded: ["the payment exceeds the remaining daily allowance", "pay less, or schedule the payment"],
  InvalidRepetition: [
    "the scheduled transaction cannot repeat this way",
    "leave at least an hour between runs, and schedule changes to the Safe to run only once",
  ],
  AdministrativeTxTooLate: [
    "the recovery partners could replace the main key before this change to the Safe expires",
    "schedule it for an earlier date",
  ],
  ScheduledTxNotOpen: ["the scheduled transaction was executed, has expired, or was cancelled", "schedule a new one"],
  ScheduledTxNotDue: ["the scheduled transaction is not due yet", "execute it when it is due"],
  WrongCall: ["this is not the call that was scheduled", "use the call from the TxScheduled event"],
  KeyNotIdle: [
    "the main key was used too recently to allow a recovery",
    "wait, or replace the key together with its owner",
  ],
  InvalidNewOwner: [
    "the new key is the Safe or one of its owners",
    "specify a new account that belongs to the person being recovered",
  ],
  RecoveryNotReady: [
    "all recovery partners must approve the same new key, and then seven days must pass",
    "check the partners' votes",
  ],
  SafeCallFailed: [
    "the call from the Safe failed",
    "check the Safe's balance, and that the receiver accepts the payment",
  ],
  ERC721IncorrectOwner: ["the account does not own this name", "transfer it from its owner"],
  ERC721InsufficientApproval: ["the sender is not approved to transfer this name", "send from the name's owner"],
  ERC721InvalidApprover: ["the sender cannot grant approvals for this name", "send from the name's owner"],
  ERC721InvalidOperator: ["the operator is the zero address", "specify an operator"],
  ERC721InvalidOwner: ["the zero address cannot own names", "specify another account"],
  ERC721InvalidReceiver: ["the receiver cannot accept names", "specify another receiver"],
  ERC721InvalidSender: ["the name already has an owner", "choose another name"],
  ERC721NonexistentToken: ["nobody has this name", "check its spelling"],
};
