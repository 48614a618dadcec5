import type { ErrorCatalogue } from "./explanation";

/** Errors of `GameAssets` and `Marketplace`. */
export const ASSET_ERRORS: ErrorCatalogue = {
  AssetBound: ["the asset is soulbound and cannot be transferred", "it can only be burned"],
  AssetWorn: ["the asset is equipped on a character", "its owner must unequip it first"],
  CharacterDressed: ["the character has items equipped", "unequip them first"],
  ConsentMissing: ["the owner has not allowed the game to use their assets", "ask the owner to sign a consent"],
  ItemCapExceeded: [
    "the amount would exceed the item's supply cap",
    "choose a smaller amount, unless the item is sold out",
  ],
  CounterMismatch: ["the order's maker has cancelled it", "choose another order"],
  DepositTooSmall: ["the bidder's deposit does not cover the bid", "the bidder must deposit more"],
  FeeAboveSigned: [
    "the marketplace fee is higher than the fee in the signed order",
    "the order's maker must sign a new order",
  ],
  FillsNothing: ["the quantity to fill is zero", "choose a quantity of at least 1"],
  NotTheMaker: ["only the order's maker can cancel it", "send from the account that signed it"],
  NotTheTaker: ["the order is reserved for another account", "choose another order"],
  OrderExhausted: ["the order has already been filled", "choose another order"],
  OrderExpired: ["the order has expired", "choose another order"],
  OrderIsCancelled: ["the order's maker has cancelled it", "choose another order"],
  OrderNotSigned: [
    "the signature does not match the order's maker",
    "check that the order is unchanged and was signed for this marketplace",
  ],
  PaymentTokenNotAllowed: [
    "the marketplace does not accept this token",
    "pay in BNB, COS or another token that the revenue splitter allows",
  ],
};
