import type { ErrorCatalogue } from "./words";

/** Errors of `RollupVault` and `Rollup` that players and holders meet. */
export const LAYER2_ERRORS: ErrorCatalogue = {
  AssetNotListed: ["the token is not listed on layer 2", "deposit one that is"],
  AssetListedAlready: ["the token is listed already", "use its number"],
  ListingTooEarly: ["layer 2 lists one game a second, and others came first", "send it again"],
  NotAToken: ["there is no token at this address", "check the address"],
  NotADeposit: ["items sent directly would be lost", "deposit them by depositItems"],
  RepaymentTooHigh: ["the repayment exceeds the most that a batch may cost", "repay less"],
  RepaymentReceiverMissing: ["the receiver of the repayment is the zero address", "name a receiver"],
  WrongDepositPayment: ["the BNB sent is not the price of an entry and the deposit", "read the price again"],
  ZeroDeposit: ["nothing is deposited", "deposit a positive amount"],
  DepositToNobody: ["the receiver is the zero address", "name the account that owns it on layer 2"],
  DepositTooLarge: ["layer 2 would hold more of this than it can count", "deposit less"],
  WrongAmountReceived: ["another amount of the token arrived than was sent", "use a token without fees on transfers"],
  LeafClaimed: ["this leaf is paid already", "nothing to do"],
  WrongLeaf: ["the proof does not lead to the state of the batch", "fetch the proof again, for this batch"],
  WrongLeafKind: ["a leaf of this kind is not paid by this call", "use the call for its kind"],
  OtherLeafNamed: [
    "the proof contains another leaf than the one named",
    "prove the account, balance or game that the leaf names",
  ],
  WrongPlayers: [
    "the proof does not contain every player",
    "prove the balance and account of each player, in their order",
  ],
  EntryConsumed: ["layer 2 has taken this entry", "leave with its balance"],
  EntryRefunded: ["this entry is refunded already", "nothing to do"],
  NothingToRefund: ["this entry deposited nothing", "nothing to do"],
  RollupIsFrozen: ["layer 2 is frozen and takes no deposits", "leave by `escape` or `refund`"],
  RollupIsNotFrozen: ["layer 2 is not frozen", "withdraw there, and claim the exit once it is final"],
  NotCanonical: ["this batch does not exist, or was rolled back", "fetch the proof again"],
  BatchNotFinal: ["the batch may still be proven false", "wait until its window is over"],
  EntryTooLong: ["a forced transaction has at most 512 bytes", "split it"],
  WrongEntryFee: ["the BNB sent is not the price of the entry", "read the price again"],
};
