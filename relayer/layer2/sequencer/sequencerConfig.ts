import { NEEDS_ROLLUP, requires } from "../../config/configConflicts";

/**
 * Reports the configuration that the sequencer role is missing. Posting must be enabled, because players rely on
 * receipts and so their batches must reach L1.
 */
export const validateSequencer = requires("sequencer", {
  rollup: NEEDS_ROLLUP,
  send: "Set send to true so that it can post batches.",
  sender: "Configure the key that posts batches and has paid the sequencer bond.",
});
