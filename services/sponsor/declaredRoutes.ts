import { READINESS_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The sponsor's routes. See docs/specification/services/sponsor.md#http-api. */
export const SPONSOR_ROUTES: Routes = {
  "POST /sponsor/accounts":
    "Opens an account. Takes `{ address }`, and returns `{}`. Its errors include `TOKEN_USED`, `IP_RATE_LIMITED` and " +
    "`BUDGET_SPENT`.",
  "POST /sponsor/fund":
    "Gives a player the gift. Takes `{ address }`, and returns its amount as `{ given }`. Its errors include " +
    "`ALREADY_FUNDED` and `NO_GIFT`.",
  "GET /sponsor/fast-withdrawals": "Returns `{ max }`, the largest withdrawal that the sponsor would fill now.",
  "POST /sponsor/claims":
    "Asks the sponsor to claim a posted withdrawal. Takes `{ leaf }`, and returns `{}`. Its errors include " +
    "`UNKNOWN_EXIT` and `BUDGET_SPENT`.",
  "POST /sponsor/forces":
    "Forces a transaction that the sequencer omits. Takes `{ signed }`, and returns `{}`. `signed` is a move or a " +
    "withdrawal of up to 512 bytes, in lowercase hex. Its errors include `NOT_APPLICABLE` and " +
    "`FORCE_ALREADY_PENDING`.",
  "GET /sponsor/leaves/:leaf": "Returns a leaf of the follower's state, as `{ bytes }`.",
  "POST /sponsor/quests":
    "Registers a game for a quest. Takes `{ quest, leaf, seat }`, and returns `{}`. Its errors include " +
    "`NOT_SPONSORED` and `UNKNOWN_TABLE`.",
  "GET /sponsor/quests/:address":
    "Returns a list with the player's progress in each quest. Each entry is `{ quest, played, won, achievements, " +
    "pending }`.",
  "GET /sponsor/names": "Returns the `{ domain }` under which the site offers names.",
  "POST /sponsor/names":
    "Registers a free name. Takes `{ label, address, deadline, consent }`, and returns `{}`. Its errors include " +
    "`NO_DOMAIN`, `HAS_NAME`, `NAME_TAKEN` and `BAD_CONSENT`.",
  ...READINESS_ROUTES,
};
