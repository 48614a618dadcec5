import { READINESS_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The routes of every relayer that is configured with the rollup, including a sequencer. */
export const PEER_ROUTES: Routes = {
  "GET /rollup/progress": "Returns how far this follower has executed.",
  "GET /rollup/certificates": "Returns this validator's batch certificates.",
  "GET /rollup/entries": "Returns stored L1 queue entries.",
  "GET /rollup/snapshot": "Returns the newest snapshot file.",
};

/** The relayer's routes. See docs/specification/relayer.md#http-api. */
export const RELAYER_ROUTES: Routes = {
  "GET /attestations": "Returns signed lane headers, oldest first.",
  "GET /rotations": "Returns this validator's signed rotations.",
  "GET /messages": "Returns the messages that were sent on a lane.",
  "POST /channels": "Stores a channel state for the watchtower.",
  "GET /channels/:chainId/:channelId": "Returns the stored version of a channel.",
  ...PEER_ROUTES,
  ...READINESS_ROUTES,
};
