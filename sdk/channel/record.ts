import * as z from "zod";
import { initialState, type Channel, type ChannelVenue, type SignedState } from "../../protocol/game/channel";
import { isEncodableMove } from "../../protocol/game/gameCall";
import { SdkError } from "../errors";
import { toText } from "../transport/messageText";
import type { Proposal, RoundTerms, Step } from "./step";
import {
  closingSchema,
  proposalSchema,
  requestSchema,
  signedStateSchema,
  termsSchema,
} from "./messages/channelMessages";

/** Final balances, and the signatures collected so far, by participant. */
export interface Closing {
  /** Version of the agreed state, which the balances replace. */
  readonly version: bigint;
  readonly balances: readonly bigint[];
  readonly signatures: readonly (string | null)[];
}

/** A step that the first participant was asked to propose, and the agreed version at that time. */
export interface MoveRequest {
  readonly version: bigint;
  readonly step: Step;
}

/** A participant's durable record of a channel. Each signature is stored here before it is sent. */
export interface ChannelRecord {
  /** The newest state signed by all. */
  readonly agreed: SignedState;
  /** The next state, which this participant has signed but not all others. */
  readonly pending: Proposal | null;
  /** The open request to the first participant. */
  readonly request: MoveRequest | null;
  /** Accepted terms of the next round: a `begin` with other terms is not signed. */
  readonly accepted: RoundTerms | null;
  /** Set once this participant has signed to close; from then on it signs nothing else. */
  readonly closing: Closing | null;
  /** True once this participant has opened a dispute on chain: from then on it signs nothing. */
  readonly stopped: boolean;
}

/** Version 1.0.0 could store a request for a move that cannot be encoded. No peer accepts one, so it is dropped. */
const malformedRequest = z
  .object({ step: z.object({ kind: z.literal("move"), move: z.string().refine((move) => !isEncodableMove(move)) }) })
  .transform(() => null);

const recordSchema = z.strictObject({
  agreed: signedStateSchema,
  pending: proposalSchema.nullable(),
  request: requestSchema.nullable().or(malformedRequest),
  accepted: termsSchema.nullable(),
  closing: closingSchema.nullable(),
  stopped: z.boolean(),
});

export function firstRecord(channel: Channel, venue: ChannelVenue): ChannelRecord {
  const agreed = { state: initialState(channel, venue), signatures: [] };
  return { agreed, pending: null, request: null, accepted: null, closing: null, stopped: false };
}

export function encodeRecord(record: ChannelRecord): string {
  return toText(record);
}

/** Throws STORE_CORRUPT. */
export function decodeRecord(text: string): ChannelRecord {
  try {
    return recordSchema.parse(JSON.parse(text));
  } catch (cause) {
    throw new SdkError("STORE_CORRUPT", { cause });
  }
}
