import type { ChannelState } from "../../protocol/game/channel";
import type { SdkErrorCode } from "../errors";
import type { RoundTerms, Step } from "./step";

/**
 * An event that `ChannelOptions.onEvent` receives, for display or logging. In each event, `by` is the player number of
 * the participant that caused it, and `of` is the type of the rejected message.
 */
export type ChannelEvent =
  /** All participants have signed a new state. `step` is `undefined` if the state came from syncing with a peer. */
  | { readonly kind: "agreed"; readonly state: ChannelState; readonly step: Step | undefined }
  /** A participant proposed a new round. */
  | { readonly kind: "invited"; readonly by: number; readonly terms: RoundTerms }
  /** A participant declined a proposed round. */
  | { readonly kind: "declined"; readonly by: number; readonly terms: RoundTerms }
  /** A peer sent an invalid message. This client rejected it, and it had no effect. */
  | { readonly kind: "fault"; readonly by: number; readonly code: SdkErrorCode; readonly of: string }
  /** A peer rejected a message from this client. */
  | { readonly kind: "rejected"; readonly by: number; readonly code: SdkErrorCode; readonly of: string }
  /**
   * All participants have signed to close, and the guard submits the signatures. The balances are neither paid nor
   * guaranteed until the channel is closed on chain.
   */
  | { readonly kind: "closable"; readonly balances: readonly bigint[] };
