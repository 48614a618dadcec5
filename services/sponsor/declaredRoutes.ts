import { READINESS_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The sponsor's routes. See docs/specification/services/sponsor.md#http-api. */
export const SPONSOR_ROUTES: Routes = {
  "POST /sponsor/accounts": "Opens an account. Takes `{ address }`, and returns `{}`.",
  "POST /sponsor/fund": "Gives a player the gift. Takes `{ address }`, and returns its amount as `{ given }`.",
  "GET /sponsor/fast-withdrawals": "Returns `{ max }`, the largest withdrawal that the sponsor would fill now.",
  "POST /sponsor/claims": "Asks the sponsor to claim a posted withdrawal. Takes `{ leaf }`, and returns `{}`.",
  "POST /sponsor/forces": "Forces a transaction that the sequencer omits. Takes `{ signed }`, and returns `{}`.",
  "GET /sponsor/leaves/:leaf": "Returns a leaf of the follower's state, as `{ bytes }`.",
  "POST /sponsor/quests": "Registers a game for a quest. Takes `{ quest, leaf, seat }`, and returns `{}`.",
  "GET /sponsor/quests/:address": "Returns a list with the player's progress in each quest.",
  "GET /sponsor/names": "Returns the `{ domain }` under which the site offers names.",
  "POST /sponsor/names": "Registers a free name. Takes `{ label, address, deadline, consent }`, and returns `{}`.",
  ...READINESS_ROUTES,
};
