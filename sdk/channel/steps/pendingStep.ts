import type { Verdict } from "../participant";

/** A local participant's step that not all have signed yet. */
export interface PendingStep {
  /** Version of the state that it follows. */
  readonly version: bigint;
  readonly isSigned: () => boolean;
  /** The code with which a peer refused it. */
  readonly rejection: () => Verdict;
  /** Calls it off. Resolves to false if this participant has signed it: then it may still come to be. */
  readonly callOff: () => Promise<boolean>;
}
