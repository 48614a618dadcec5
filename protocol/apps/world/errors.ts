import type { ErrorCatalogue } from "../../contractErrors/explanation";

/** Errors of `World` and `Files`. */
export const WORLD_ERRORS: ErrorCatalogue = {
  OutsideWorld: ["the parcel is outside the world's boundaries", "choose coordinates from -150 to 150"],
  ParcelTaken: ["the parcel is already claimed, or is part of the plaza", "choose an unclaimed parcel"],
  NoNeighbour: ["the parcel does not border a claimed parcel or the plaza", "choose a parcel at the edge of the town"],
  NotParcelHolder: ["only the parcel's owner can build on it", "claim or buy it, or withdraw it from layer 2"],
  SceneTooLarge: ["the scene file is too large", "place fewer models"],
  NotTheCreator: ["only the creator can set the price of a creation", "send from the account that published it"],
  NotForSale: ["the item is not a user creation, or its creator has ended the sale", "look for it on the marketplace"],
  PriceAboveLimit: ["the price has risen above your limit", "check the new price and try again"],
  NothingPledged: ["storing files requires a COS stake, and the account has none", "stake COS first"],
  FileTooLarge: ["the file exceeds the maximum size that file servers store", "split it into smaller files"],
  TextTooLong: ["the text is too long", "shorten it"],
  ComplaintNotOpen: [
    "the complaint does not exist, or is closed",
    "check its number, or file a new complaint to appeal",
  ],
  ComplaintTooYoung: ["a complaint must be 7 days old for a ruling, and 45 days old to expire", "try again later"],
  ComplaintTooOld: ["the deadline for a ruling has passed", "expire the complaint, which refunds its fee"],
};
