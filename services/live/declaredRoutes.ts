import { SERVICE_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The referee's routes. See docs/specification/services/live.md#http-api. */
export const LIVE_ROUTES: Routes = {
  "WS /live": "Connects the player whose token is in the parameter `match`. A plain GET request checks that it can.",
  "POST /rooms": "Creates a room for the lobby, and returns its lock and tokens.",
  "PUT /rooms/:lock/table": "Binds a room to a table, for the lobby.",
  "DELETE /rooms/:lock": "Gives a room up, for the lobby.",
  ...SERVICE_ROUTES,
};
