import { RelayerError } from "../../../runtime/errors";

/** Creates the STATE_DAMAGED error for inconsistent layer 2 state on disk. Its message includes the remedy. */
export function damagedState(reason: string, cause?: unknown): RelayerError {
  return new RelayerError(
    "STATE_DAMAGED",
    `The state in rollup.directory is damaged (${reason}). Stop the relayer, check the disk and delete that ` +
      `folder. ` +
      "The relayer will rebuild the state from a snapshot or from the chain.",
    { alert: true, cause },
  );
}
