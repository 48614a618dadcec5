import type { ErrorCatalogue } from "./explanation";

/** Errors of ERC-20, ERC-1155 and ERC-7943, of a `QSC` and its factory, and of a `Lockbox`. */
export const TOKEN_ERRORS: ErrorCatalogue = {
  ERC20InsufficientBalance: [
    "the account's token balance is too low",
    "add tokens to the account, or use a smaller amount",
  ],
  ERC20InsufficientAllowance: ["the token allowance is too low", "approve the contract for the amount"],
  ERC1155InsufficientBalance: ["the account does not have enough of this item", "use a smaller amount"],
  ERC1155MissingApprovalForAll: [
    "the owner has not approved the caller to transfer their assets",
    "the owner must call `setApprovalForAll`",
  ],
  ERC7943InsufficientUnfrozenBalance: ["part of the balance is frozen", "send less, or contact the token's issuer"],
  EnforcedPause: [
    "the token is paused, either entirely or for bridging",
    "try again after the token's issuer has resumed it",
    "its pauser can run qsc:pause --unpause",
  ],
  ExpectedPause: ["the token is not paused", "no action is needed"],
  CapExceeded: ["the token's cap would be exceeded", "issue less"],
  UnfreezeExceedsFrozen: ["the amount exceeds the frozen balance", "unfreeze less"],
  ChainNotLinked: ["the token has no counterpart on that chain", "it must be linked first", "use qsc:link"],
  HomeChainOnly: ["this can only be done on the chain where the token was issued", "run the command on that chain"],
  InboundLimitExceeded: ["the amount exceeds the bridge's current limit", "send less, or wait for the limit to refill"],
  AdminRenounced: [
    "nobody could reverse this, because the token's admin role was renounced or is being renounced",
    "in an emergency, ask the guardian to pause the lane",
  ],
  InboundLimitPending: [
    "the admin cannot start to renounce its role until the delay of every new link or limit has passed",
    "try again after that delay",
    "qsc:renounce shows when it ends",
  ],
  InboundOutOfRange: [
    "the inbound limit is out of range",
    "use a limit that fits in 96 bits and a window of 1 to 16,777,215 seconds",
  ],
  ExchangeAmountOutOfRange: [
    "a bridge transfer must be from 1 to 2^96 − 1 of the token's smallest unit",
    "split a larger amount into several transfers",
  ],
  NotReclaimable: [
    "the bridge transfer has not failed permanently, so it cannot be reclaimed",
    "check its status",
    "use qcp:status",
  ],
  NothingToReclaim: ["this token has no such bridge transfer, or has already refunded it", "check the message ID"],
  InexactTransfer: [
    "the token transferred a different amount than requested, for example because of a transfer fee",
    "such a token cannot be locked (if unlocking costs the lockbox extra, send it the difference)",
  ],
  LockedNotCovered: [
    "the lockbox holds fewer tokens than it has locked",
    "it cannot lock more until the shortfall is covered",
  ],
  InvalidSymbol: ["the symbol has invalid characters or an invalid length", "use 1 to 11 characters from A-Z and 0-9"],
  SymbolTaken: ["another token has this symbol", "choose another symbol"],
  AllocationCountOutOfRange: ["the distribution is empty or too long", "provide 1 to 16 allocations"],
  InvalidAllocation: ["an allocation is not valid", "provide a beneficiary, an amount, and a label of up to 40 bytes"],
  NotCertified: ["the issuer has no certificate", "ask the multisig to certify the issuer", "use qsc:certify"],
  CreationCodeMismatch: [
    "the creation code does not match the code that the factory expects",
    "build the sources that the factory was deployed from",
  ],
  InvalidExchangeRecipient: ["the receiver is the zero address", "specify a receiver"],
};
