import * as z from "zod/mini";
import { initialState, type Channel, type ChannelVenue, type SignedState } from "../../protocol/game/channel";
import { versionOfJson } from "../../protocol/storedVersion";
import { SdkError } from "../errors";
import { requireKnownVersion } from "../store/knownVersion";
import { toText } from "../transport/messageText";
import type { Proposal, RoundTerms, Step } from "./step";
import {
  closingSchema,
  proposalSchema,
  requestSchema,
  signedStateSchema,
  termsSchema,
} from "./messages/channelMessages";

/**
 * A cooperative close in progress, with the final balances and the signatures collected so far. Both lists are in
 * player order.
 */
export interface Closing {
  /** The version of the agreed state that the final balances supersede. */
  readonly version: bigint;
  readonly balances: readonly bigint[];
  readonly signatures: readonly (string | null)[];
}

/**
 * A step that this participant has requested the first participant to propose, together with the agreed version at the
 * time of the request.
 */
export interface MoveRequest {
  readonly version: bigint;
  readonly step: Step;
}

/**
 * The channel state that a participant keeps in durable storage. Each of its own signatures is stored here before it is
 * sent.
 */
export interface ChannelRecord {
  /** The latest state that all participants have signed. */
  readonly agreed: SignedState;
  /** The proposed next state, which this participant has signed but at least one other has not. */
  readonly pending: Proposal | null;
  /** The outstanding request for the first participant to propose a step, if any. */
  readonly request: MoveRequest | null;
  /** The accepted terms of the next round. This participant does not sign a `begin` step with any other terms. */
  readonly accepted: RoundTerms | null;
  /** The cooperative close, once this participant has signed it. From then on, it signs nothing else. */
  readonly closing: Closing | null;
  /** True once this participant has started a dispute on chain. From then on, it signs nothing. */
  readonly stopped: boolean;
}

const recordSchema = z.strictObject({
  agreed: signedStateSchema,
  pending: z.nullable(proposalSchema),
  request: z.nullable(requestSchema),
  accepted: z.nullable(termsSchema),
  closing: z.nullable(closingSchema),
  stopped: z.boolean(),
});

export function firstRecord(channel: Channel, venue: ChannelVenue): ChannelRecord {
  const agreed = { state: initialState(channel, venue), signatures: [] };
  return { agreed, pending: null, request: null, accepted: null, closing: null, stopped: false };
}

export function encodeRecord(record: ChannelRecord): string {
  return toText(record);
}

/**
 * Parses a stored channel state.
 * @throws `STORE_CORRUPT` if the text is not a valid stored channel state, or `DATA_TOO_NEW` if a newer SDK wrote it.
 */
export function decodeRecord(text: string): ChannelRecord {
  requireKnownVersion("the channel's record", versionOfJson(text));
  try {
    return recordSchema.parse(JSON.parse(text));
  } catch (cause) {
    throw new SdkError("STORE_CORRUPT", { cause });
  }
}
