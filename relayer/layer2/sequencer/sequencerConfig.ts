import { NEEDS_ROLLUP, requires } from "../../config/configConflicts";

/** Reports what the role sequencer lacks. Players rely on receipts: their batches must be posted. */
export const validateSequencer = requires("sequencer", {
  rollup: NEEDS_ROLLUP,
  send: "set send to true, since accepted transactions must be posted",
  sender: "give the key that posts and has the bond",
});
