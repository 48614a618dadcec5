import type { ChannelState } from "../../protocol/game/channel";
import type { SdkErrorCode } from "../errors";
import type { RoundTerms, Step } from "./steps/step";

/** Events of a channel, for a program to show or log. */
export type ChannelEvent =
  /** All have signed the state. `step` is undefined if the state was received from a peer's record. */
  | { readonly kind: "agreed"; readonly state: ChannelState; readonly step: Step | undefined }
  | { readonly kind: "invited"; readonly by: number; readonly terms: RoundTerms }
  | { readonly kind: "declined"; readonly by: number; readonly terms: RoundTerms }
  /** A peer sent an invalid message, which was refused without effect. */
  | { readonly kind: "fault"; readonly by: number; readonly code: SdkErrorCode; readonly of: string }
  /** A peer refuses a message of this participant. */
  | { readonly kind: "refused"; readonly by: number; readonly code: SdkErrorCode; readonly of: string }
  /** All have signed to close. The guard submits it; nothing is paid, or safe, before the chain has closed. */
  | { readonly kind: "closable"; readonly balances: readonly bigint[] };
