import type { ErrorCatalogue } from "./explanation";

/** Errors of ERC-20, ERC-1155 and ERC-7943, of a `QSC` and its factory, and of a `Lockbox`. */
export const TOKEN_ERRORS: ErrorCatalogue = {
  ERC20InsufficientBalance: ["the account has too little of the token", "get more of it"],
  ERC20InsufficientAllowance: ["too little of the token is approved", "approve the contract for the amount"],
  ERC1155InsufficientBalance: ["the account has fewer pieces", "name no more than it has"],
  ERC1155MissingApprovalForAll: [
    "the holder has not let the caller move its assets",
    "the holder can approve it for all: `setApprovalForAll`",
  ],
  ERC7943InsufficientUnfrozenBalance: ["a part of the balance is frozen", "send no more than is not frozen"],
  EnforcedPause: ["the token is paused, or its lockbox", "its pauser can resume it: qsc:pause --unpause"],
  ExpectedPause: ["the token is not paused", "nothing to do"],
  CapExceeded: ["the token's cap would be exceeded", "issue less"],
  UnfreezeExceedsFrozen: ["less than this is frozen", "unfreeze less"],
  ChainNotLinked: ["the token has no counterpart on that chain", "link it first: qsc:link"],
  HomeChainOnly: ["only the token's home chain can do this", "run this there"],
  InboundOutOfRange: [
    "the inbound limit is out of range",
    "the limit has up to 96 bits, the window 1 to 16,777,215 seconds",
  ],
  ExchangeAmountOutOfRange: [
    "an exchange carries 1 to 2^96 − 1 of the token's smallest unit",
    "send a larger sum in parts",
  ],
  NotReclaimable: ["the exchange has not failed for good", "only then it can be reclaimed: see qcp:status"],
  NothingToReclaim: ["this token made no such exchange, or gave it back already", "check the message's id"],
  InexactTransfer: [
    "the token moved another amount than was sent, as one with a fee on transfers does",
    "such a token cannot be locked; if it takes more than it unlocks, send the lockbox the difference",
  ],
  LockedNotCovered: ["the token has taken tokens away from the lockbox", "it locks no more until they are back"],
  InvalidSymbol: ["the symbol has other characters, or too many", "use 1 to 11 of A-Z and 0-9"],
  SymbolTaken: ["another token has this symbol", "choose another symbol"],
  AllocationCountOutOfRange: ["the distribution is empty or too long", "give 1 to 16 allocations"],
  InvalidAllocation: ["an allocation is not valid", "give a beneficiary, an amount, and a label of up to 40 bytes"],
  NotCertified: ["the issuer has no certificate", "the multisig can certify the issuer: qsc:certify"],
  CreationCodeMismatch: [
    "the code is not the one of the factory",
    "build the sources that the factory was deployed from",
  ],
};
