import { RelayerError } from "../../../../runtime/errors";

/** Error for a state on disk that contradicts itself, with the remedy. */
export function damagedState(reason: string, cause?: unknown): RelayerError {
  return new RelayerError(
    "STATE_DAMAGED",
    `the state in rollup.directory is damaged (${reason}): stop the relayer, check the disk and delete that folder; ` +
      "its content comes again from a snapshot or the chain",
    { alert: true, cause },
  );
}
