import type { ErrorCatalogue } from "./explanation";

/** Errors of `RollupVault` and `Rollup` that users can encounter. */
export const LAYER2_ERRORS: ErrorCatalogue = {
  AssetNotListed: ["the token is not listed on layer 2", "deposit a listed token"],
  AssetListedAlready: ["the token is already listed", "use its existing asset number"],
  ListingTooEarly: ["listings are limited to one game per second, and others came first", "try again"],
  NotAToken: ["there is no token at this address", "check the address"],
  NotADeposit: ["items that are transferred directly would be lost", "deposit them with depositItems"],
  ListedAlready: [
    "the game or item is already listed for this asset",
    "use its existing leaf, or specify that leaf to renew a market",
  ],
  GameNotRetired: ["the game is not retired", "its developer must retire it first"],
  NotAnExit: ["the data is not a valid withdrawal", "send the withdrawal's leaf exactly as layer 2 encodes it"],
  ExitPaid: ["this withdrawal has already been filled or claimed", "no action is needed"],
  FillDeadlinePassed: ["the deadline for filling this withdrawal has passed", "claim it once it is final"],
  WrongFillPayment: [
    "the BNB sent does not match the amount needed to fill the withdrawal",
    "send the amount minus the fee, or no BNB for a token withdrawal",
  ],
  RepaymentTooHigh: ["the posting repayment exceeds 20% of the fees", "set a lower share"],
  WrongDepositPayment: [
    "the BNB sent does not cover the L1 queue fee plus the deposit",
    "check the new fee and try again",
  ],
  ZeroDeposit: ["the deposit amount is zero", "deposit a positive amount"],
  DepositToNobody: ["the receiver is the zero address", "specify the account that will own the deposit on layer 2"],
  DepositsAreStopped: [
    "deposits to layer 2 are stopped, but playing and withdrawals still work",
    "try again after deposits have been resumed",
  ],
  DepositCapExceeded: [
    "the deposit would exceed this asset's deposit cap, which all users of layer 2 share",
    "deposit less, or try again after others have withdrawn or the cap has been raised",
  ],
  DepositTooLarge: ["the deposit would exceed the maximum amount of this item that layer 2 can hold", "deposit less"],
  WrongAmountReceived: [
    "the token amount received does not match the amount sent",
    "use a token without transfer fees",
  ],
  LeafClaimed: ["this leaf has already been claimed", "no action is needed"],
  WrongLeaf: ["the proof does not match the batch's state root", "fetch a new proof for this batch"],
  WrongLeafKind: ["this function cannot pay out this type of leaf", "use the function for the leaf's type"],
  LeafReferenceMismatch: [
    "the proof contains a different leaf than the one referenced",
    "prove the account, balance or game that the leaf refers to",
  ],
  WrongPlayers: ["the proof does not contain every player", "prove each player's balance and account, in player order"],
  L1QueueEntryConsumed: [
    "layer 2 has already processed this L1 queue entry",
    "withdraw the funds from the layer 2 balance instead",
  ],
  L1QueueEntryRefunded: ["this L1 queue entry has already been refunded", "no action is needed"],
  NothingToRefund: ["this L1 queue entry has no deposit to refund", "no action is needed"],
  RollupIsFrozen: ["layer 2 is frozen and does not accept deposits", "recover your funds with `escape` or `refund`"],
  RollupNotLaunched: ["layer 2 does not accept deposits until its first batch is posted", "wait for the first batch"],
  RollupIsNotFrozen: ["layer 2 is not frozen", "withdraw on layer 2, and claim the withdrawal once it is final"],
  NotCanonical: ["this batch does not exist, or was rolled back", "fetch the proof again"],
  BatchNotFinal: ["the batch is not final and can still be challenged", "wait until its challenge period ends"],
  ForcedTransactionTooLong: ["the forced transaction exceeds 512 bytes", "split it into smaller transactions"],
  InsufficientL1QueueFee: ["the BNB sent is less than the L1 queue fee", "fetch the current fee and try again"],
  L1QueueEntryMismatch: [
    "the data does not match this L1 queue entry",
    "use the data from the event that added the entry",
  ],
  FreezeTooEarly: ["layer 2 has not been stalled for long enough to be frozen", "try again later"],
  NotTheLastFinal: ["this is not the last final batch", "fetch the proof again"],
  NothingToWithdraw: ["there is no bond or fee to withdraw", "no action is needed"],
  SiblingsLeft: ["the proof does not match the batch's state root", "fetch a new proof for this batch"],
};
