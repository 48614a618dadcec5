import type { ErrorCatalogue } from "./explanation";

/** Errors of `GameAssets` and `Marketplace`. */
export const ASSET_ERRORS: ErrorCatalogue = {
  AssetBound: ["the asset never changes hands", "it can only be burned"],
  AssetWorn: ["a character wears the asset", "its holder can take it off"],
  CharacterDressed: ["the character wears something", "take off what it wears first"],
  ConsentMissing: ["the holder has not let the game use its assets", "the holder can sign its consent"],
  ItemCapExceeded: ["the item's cap is reached", "no more of it will ever be minted"],
  CounterMismatch: ["the order's maker has voided it", "choose another order"],
  DepositTooSmall: ["the bid is not covered", "its maker has to deposit more"],
  FeeAboveSigned: ["the market's fee is above the one that was signed", "the order's maker can sign it anew"],
  NotTheMaker: ["only the order's maker can cancel it", "send from the account that signed it"],
  OrderExhausted: ["somebody else was faster: the order is filled", "choose another one"],
  OrderNotSigned: ["the signature is not the maker's", "the order was changed since, or is of another market"],
  PaymentTokenNotAllowed: [
    "the market takes no such token",
    "sales are paid in BNB, COS or another token that the revenue splitter allows",
  ],
};
