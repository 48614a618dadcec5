import { RelayerError } from "../../../runtime/errors";

/** Error for a state on disk that contradicts itself, with the remedy. */
export function damagedState(reason: string, cause?: unknown): RelayerError {
  return new RelayerError(
    "STATE_DAMAGED",
    `The state in rollup.directory is damaged (${reason}). Stop the relayer, check the disk and delete that ` +
      `folder. ` +
      "The relayer will rebuild the state from a snapshot or from the chain.",
    { alert: true, cause },
  );
}
