import type { ErrorCatalogue } from "./explanation";

/** Errors of `World` and `Files`. */
export const WORLD_ERRORS: ErrorCatalogue = {
  OutsideWorld: ["the parcel lies beyond the world's edge", "choose coordinates from -150 to 150"],
  ParcelTaken: ["the parcel is claimed already, or is the plaza", "choose a free one"],
  NoNeighbour: ["the parcel shares no side with a claimed one or the plaza", "choose one at the town's edge"],
  NotParcelHolder: ["only the parcel's holder builds on it", "claim or buy it, or withdraw it from layer 2"],
  SceneTooLarge: ["the scene's file is too large", "place fewer models"],
  NotTheCreator: ["only the work's maker sets its price", "send from the account that published it"],
  NotForSale: ["the item is no work, or its maker has ended the sale", "look for a piece in the market"],
  PriceAboveLimit: ["the price has risen above the one that was named", "look at the new price, and buy again"],
  NothingPledged: ["the deposit for files is a pledge of COS, and the account has none", "pledge some first"],
  FileTooLarge: ["the file is larger than hosts keep", "split it"],
  TextTooLong: ["the text has too many bytes", "shorten it"],
  ComplaintNotOpen: ["the complaint was never made, or is closed", "check its number; an appeal is a new complaint"],
  ComplaintTooYoung: ["a ruling waits 7 days for answers, and a lapse 45 for a ruling", "try again then"],
  ComplaintTooOld: ["the time for a ruling is over", "let the complaint lapse, which returns its fee"],
};
