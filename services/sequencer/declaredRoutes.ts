import { PEER_ROUTES } from "../../relayer/declared/routes";
import { READINESS_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The sequencer's routes. See docs/specification/sequencer-api.md. */
export const SEQUENCER_ROUTES: Routes = {
  "GET /rollup":
    "Returns the `chainId`, the `rollup` address, the posting `mode`, the `fastStakes` limits, the `pending` batch, " +
    "and the numbers of the latest `sealed`, `posted`, `certified` and `final` batches.",
  "POST /rollup/transactions": "Submits signed transactions, and returns a receipt or a rejection for each.",
  "GET /rollup/transactions/:hash": "Returns a transaction's receipt.",
  "POST /rollup/loans": "Stores a quota delegation, and returns its `lender`.",
  "POST /rollup/seats": "Returns a `token` for the seat lane.",
  "WS /rollup/ws": "Takes transactions and subscriptions, and sends events.",
  "GET /rollup/ping": "Responds to the sequencer's own probe.",
  "GET /rollup/leaves/:index": "Returns any leaf, with its encoded `bytes`.",
  "GET /rollup/accounts/:index": "Returns an account and its first 256 balances.",
  "GET /rollup/accounts/:index/nonce":
    "Returns the next nonce to sign with, counting waiting transactions. `slot` is 0 for the owner, which is the " +
    "default, or 1 to 4 for a session key.",
  "GET /rollup/accounts/:index/sessions": "Returns a page of the indices of an account's sessions.",
  "GET /rollup/accounts/:index/items": "Returns a page of an account's items and allowances.",
  "GET /rollup/owners/:address": "Returns a page of an owner's accounts.",
  "GET /rollup/owners/:address/accounts":
    "Returns an owner's main accounts, with their balances. It lists up to eight with a session key, the eight " +
    "richest in each asset and the eight oldest, so nobody can flood it with empty accounts.",
  "GET /rollup/owners/:address/loans": "Returns the quota delegations that an owner has given and received.",
  "GET /rollup/owners/:address/exits": "Returns a page of an owner's withdrawals.",
  "GET /rollup/keys/:address": "Returns a page of the accounts with this session key.",
  "GET /rollup/sessions/:index": "Returns a session, with its game and players.",
  "GET /rollup/games": "Returns all games on layer 2.",
  "GET /rollup/activity":
    "Returns the number of players at running tables, in total and for the 32 busiest games. `exclude` takes up to " +
    "64 comma-separated addresses that are not counted.",
  "GET /rollup/markets": "Returns the markets of the item with the decimal `id`, one per asset.",
  "GET /rollup/offers": "Returns a page of the offers for the item with the decimal `id`, including expired ones.",
  "GET /rollup/proofs/:index":
    "Returns a leaf's Merkle proof in the latest `final` batch, or in the latest posted one if `at` is `posted`.",
  "GET /rollup/batches/:number": "Returns a batch's status and resulting state.",
  "GET /rollup/batches/:number/segments/:segment": "Returns one segment of a batch.",
  "GET /timeouts":
    "Returns the cause of the current `outage`, the `failing` duties, the probed `origin` and the latest " +
    "`probeError`. A field is absent if it does not apply.",
  "GET /role":
    "Returns the process's `role`, which is `leader`, `standby` or `recovering`, with its `term`, `holdsLease`, " +
    "`isReady`, `lagSeconds` and `lostFrames`.",
  ...PEER_ROUTES,
  ...READINESS_ROUTES,
};
