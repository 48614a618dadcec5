import { NEEDS_ROLLUP, requires, type ConfigRule } from "../../config/configConflicts";

/**
 * Reports the configuration that the sequencer role is missing. Posting must be enabled, because players rely on
 * receipts and so their batches must reach L1.
 */
export const validateSequencer = requires("sequencer", {
  rollup: NEEDS_ROLLUP,
  send: "Set send to true so that it can post batches.",
  sender: "Configure the key that posts batches and has paid the sequencer bond.",
});

/**
 * Reports a SQLite store that `rollup.sequencer.postgres` would replace although other roles keep data in it, such as
 * the signatures that protect a validator from signing twice.
 */
export const validateSharedLog: ConfigRule = ({ roles, rollup, store }, addIssue) => {
  const { sequencer, ...others } = roles;
  if (!sequencer || rollup?.sequencer?.postgres === undefined || "postgres" in store) return;
  if (!Object.values(others).includes(true)) return;
  addIssue(
    ["store"],
    "Sequencers that share a log must also share their store, and this relayer has other roles that use it. Set " +
      "store.postgres, or run the sequencer as a separate relayer.",
  );
};
