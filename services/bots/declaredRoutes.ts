import { SERVICE_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The bots service's routes. See docs/specification/services/bots.md#http-api. */
export const BOTS_ROUTES: Routes = {
  "POST /bots":
    "Seats bots at the table that has invited them, and responds once the game has started. Takes `{ session }`. Its " +
    "errors include `UNKNOWN_TABLE`, `NOT_FOR_BOTS`, `TOO_MANY_BOT_GAMES` and `BOTS_BUSY`.",
  ...SERVICE_ROUTES,
};
