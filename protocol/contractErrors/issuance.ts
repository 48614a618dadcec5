import type { ErrorCatalogue } from "./explanation";

/** Errors of the release schedule, the vaults, vesting wallets and airdrop rounds. */
export const ISSUANCE_ERRORS: ErrorCatalogue = {
  UnknownPhase: ["there is no issuance phase with this number", "choose a phase from 0 to 6"],
  PhaseBegun: ["the issuance phase has already begun, so it can no longer be changed", "choose a later phase"],
  NoticeTooShort: [
    "the issuance phase begins in less than 180 days, so it can only be reset to its original amount",
    "choose a later phase",
  ],
  BudgetExceeded: [
    "all phases together would exceed the issuance budget",
    "use a smaller amount, or lower another phase first",
  ],
  ZeroRecipient: ["the receiver is the zero address", "specify a receiver"],
  CreditMismatch: [
    "the receiving contract did not take exactly the amount that it was given",
    "check the receiving contract",
  ],
  FundingMismatch: [
    "the receiving contract did not take exactly the amount that it was given",
    "check the receiving contract",
  ],
  BeneficiaryFixed: ["the beneficiary of a vesting wallet cannot be changed", "release the tokens, then transfer them"],
  InvalidCliffDuration: ["the cliff is longer than the vesting period", "choose a shorter cliff"],
  EmptyRoot: ["the airdrop has no Merkle root", "use the Merkle tree of this round"],
  InvalidWindow: ["the airdrop would end before it starts, or in the past", "choose a later end"],
  EmptyRound: ["the contract received no tokens", "use an amount above 0"],
  UnknownRound: ["there is no airdrop with this number", "check the number"],
  RoundNotStarted: ["the airdrop has not started yet", "claim once it has started"],
  RoundEnded: ["the airdrop has ended", "it can no longer be claimed or topped up"],
  RoundNotEnded: ["the airdrop has not ended yet", "wait until it ends"],
  NothingLeft: ["there are no leftover funds to collect", "no action is needed"],
};
