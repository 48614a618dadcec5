import { NEEDS_ROLLUP, requires } from "../../config/configConflicts";

/** Reports what the role sequencer lacks. Players rely on receipts: their batches must be posted. */
export const validateSequencer = requires("sequencer", {
  rollup: NEEDS_ROLLUP,
  send: "Set send to true so that it can post batches.",
  sender: "Configure the key that posts batches and has paid the sequencer bond.",
});
