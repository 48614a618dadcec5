import type { Verdict } from "../participant";

/** A step that the local participant has started, and that not all participants have signed yet. */
export interface PendingStep {
  /** The version of the state that the step is based on. */
  readonly version: bigint;
  readonly isSigned: () => boolean;
  /** Returns the error code with which a peer rejected the step, if any. */
  readonly rejection: () => Verdict;
  /**
   * Cancels the step. Resolves to false if this participant has already signed it, in which case the step can still
   * take effect.
   */
  readonly callOff: () => Promise<boolean>;
}
