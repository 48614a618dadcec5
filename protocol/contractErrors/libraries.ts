import type { ErrorCatalogue } from "./explanation";

/** Errors of the libraries that many contracts share, most of them OpenZeppelin's. */
export const LIBRARY_ERRORS: ErrorCatalogue = {
  NotEnoughGasToPay: ["not enough gas is left to make the payment", "try again with a higher gas limit"],
  NotAContract: ["there is no contract at this address", "check the address"],
  AddressEmptyCode: ["there is no contract at this address", "check the address"],
  FailedCall: [
    "a call to another account failed without a reason",
    "check that the receiver accepts the payment or call",
  ],
  FailedDeployment: [
    "the new contract could not be created, possibly because it already exists",
    "check whether it exists, or try again with a higher gas limit",
  ],
  InsufficientBalance: ["the contract does not hold enough BNB for this payment", "use a smaller amount"],
  SafeERC20FailedOperation: [
    "the token refused the transfer or approval",
    "check the balance and the allowance, or contact the token's issuer",
  ],
  ReentrancyGuardReentrantCall: [
    "a receiver or token called back into the contract during the transaction",
    "use another receiver or token",
  ],
  SafeCastOverflowedUintDowncast: ["an amount or a time is too large", "use a smaller value"],
  StringTooLong: ["the text is too long", "shorten it"],
  OwnableInvalidOwner: ["the owner is the zero address", "specify another account"],
  OwnableUnauthorizedAccount: ["only the contract's owner can do this", "send from that account"],
  ECDSAInvalidSignature: ["the signature is malformed", "sign again"],
  ECDSAInvalidSignatureLength: ["the signature is malformed", "sign again"],
  ECDSAInvalidSignatureS: ["the signature is malformed", "sign again"],
  ERC2612ExpiredSignature: ["the signature has expired", "sign again"],
  VotesExpiredSignature: ["the signature has expired", "sign again"],
  ERC2612InvalidSigner: ["the permit was not signed by the token's holder, or has already been used", "sign again"],
  InvalidAccountNonce: ["the signature has already been used, or is out of order", "sign again"],
  ERC5805FutureLookup: ["voting power can only be read for a time in the past", "wait a moment and try again"],
  ERC20InvalidReceiver: ["the token cannot be sent to this address", "specify another receiver"],
  ERC20InvalidSender: ["the sender is the zero address", "specify another account"],
  ERC1155InvalidSender: ["the sender is the zero address", "specify another account"],
  ERC20InvalidApprover: ["the owner is the zero address", "specify another account"],
  ERC1155InvalidApprover: ["the owner is the zero address", "specify another account"],
  ERC20InvalidSpender: ["the spender is the zero address", "specify another account"],
  ERC1155InvalidOperator: ["the operator is the zero address", "specify an operator"],
  ERC20ExceededSafeSupply: ["the token's supply would exceed the maximum that its votes can count", "issue less"],
  ERC1155InvalidArrayLength: [
    "the number of items does not match the number of quantities",
    "provide one quantity per item",
  ],
  InteroperableAddressEmptyReferenceAndAddress: [
    "the cross-chain address is malformed",
    "specify a chain and an account",
  ],
  InteroperableAddressParsingError: ["the cross-chain address is malformed", "specify a chain and an account"],
  AccessManagedRequiredDelay: ["the account's role requires a delay before this call", "schedule the call first"],
  AccessManagerAlreadyScheduled: ["the same call is already scheduled", "execute or cancel that call first"],
  AccessManagerUnauthorizedAccount: [
    "the account does not have the role that this function requires",
    "use an account that has the role",
  ],
  AccessManagerUnauthorizedCall: [
    "the account does not have the role that this function requires",
    "use an account that has the role",
  ],
  AccessManagerUnauthorizedCancel: [
    "only the account that scheduled a call, its guardian or an admin can cancel it",
    "send from one of them",
  ],
};
