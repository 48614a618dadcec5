import { LOCK_BYTES } from "./live";

/*
 * The binary messages between a player's page and the referee of a real-time match. Integers are big-endian. See
 * `docs/specification/real-time.md`.
 */

/** A page's only message. It sets the seat's input, which holds until a later message replaces it. */
export interface InputMessage {
  /** The first tick to which the input applies. It is 0 during a countdown. */
  readonly stamp: number;
  /** The input, from 0 to 65,535. Its meaning is defined by the game. */
  readonly input: number;
}

/** The length of an `InputMessage`, in bytes. */
export const INPUT_BYTES = 4;

/** Every `CancelReason`, in the order of their codes in a message. */
export const CANCEL_REASONS = ["NOT_STARTED", "RULES_FAILED", "OUT_OF_TIME"] as const;

/**
 * The reason why a match has no verdict, so that its wagers are refunded:
 * - `NOT_STARTED`: its table did not start, or is not the table that the lobby arranged.
 * - `RULES_FAILED`: the game's rules reverted, exceeded a limit or never ended the match.
 * - `OUT_OF_TIME`: pauses or an overloaded referee delayed the match until its table's deadline was near.
 */
export type CancelReason = (typeof CANCEL_REASONS)[number];

/** A message from the referee to a page. */
export type RefereeMessage =
  /** The match's table has not started yet. The referee repeats this every second. */
  | { readonly type: "waiting" }
  /** The world after `tick`. It is sent on connection, and every second of a pause or a countdown. */
  | { readonly type: "snapshot"; readonly tick: number; readonly startsIn: number; readonly world: Uint8Array }
  /** The final inputs of one tick, and the newest stamp that the referee has received from each seat. */
  | {
      readonly type: "frame";
      readonly tick: number;
      readonly inputs: readonly number[];
      readonly stamps: readonly number[];
    }
  /** The match is over. `move` is the verdict, which any player can post at the table. */
  | { readonly type: "verdict"; readonly move: Uint8Array }
  | { readonly type: "cancelled"; readonly reason: CancelReason }
  /** Another connection has taken over this seat. The page must not reconnect unless the player asks for it. */
  | { readonly type: "replaced" };

/** The types of `RefereeMessage`, in the order of the codes that are their first byte. */
const TYPES = ["waiting", "snapshot", "frame", "verdict", "cancelled", "replaced"] as const;
const SNAPSHOT_HEADER_BYTES = 4;

/** Encodes 16-bit integers, such as the `inputs` argument of `tick`. */
export function packWords(words: readonly number[]): Uint8Array {
  const bytes = new Uint8Array(2 * words.length);
  words.forEach((word, index) => {
    bytes[2 * index] = word >> 8;
    bytes[2 * index + 1] = word;
  });
  return bytes;
}

function wordAt(bytes: Uint8Array, offset: number): number {
  return ((bytes[offset] ?? 0) << 8) | (bytes[offset + 1] ?? 0);
}

/** Encodes a page's message. */
export function encodeInput({ stamp, input }: InputMessage): Uint8Array {
  return packWords([stamp, input]);
}

/** Decodes a page's message. Returns `undefined` if it has the wrong length. */
export function decodeInput(bytes: Uint8Array): InputMessage | undefined {
  return bytes.length === INPUT_BYTES ? { stamp: wordAt(bytes, 0), input: wordAt(bytes, 2) } : undefined;
}

/** Encodes a referee's message. */
export function encodeRefereeMessage(message: RefereeMessage): Uint8Array {
  const parts = partsOf(message);
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 1));
  bytes[0] = TYPES.indexOf(message.type);
  let offset = 1;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}

function partsOf(message: RefereeMessage): readonly ArrayLike<number>[] {
  switch (message.type) {
    case "snapshot":
      return [packWords([message.tick]), [message.startsIn], message.world];
    case "frame":
      return [packWords([message.tick, ...message.inputs, ...message.stamps])];
    case "verdict":
      return [message.move];
    case "cancelled":
      return [[CANCEL_REASONS.indexOf(message.reason)]];
    default:
      return [];
  }
}

/** Decodes a referee's message. Returns `undefined` if it is malformed. */
export function decodeRefereeMessage(bytes: Uint8Array): RefereeMessage | undefined {
  const type = TYPES[bytes[0] ?? -1];
  switch (type) {
    case "snapshot": {
      const world = Uint8Array.from(bytes.subarray(SNAPSHOT_HEADER_BYTES));
      return world.length === 0 ? undefined : { type, tick: wordAt(bytes, 1), startsIn: bytes[3] ?? 0, world };
    }
    case "frame":
      return decodeFrame(bytes);
    case "verdict": {
      const move = Uint8Array.from(bytes.subarray(1));
      return move.length > 0 && move.length % (1 + LOCK_BYTES) === 0 ? { type, move } : undefined;
    }
    case "cancelled": {
      const reason = CANCEL_REASONS[bytes[1] ?? -1];
      return reason && { type, reason };
    }
    default:
      return type && { type };
  }
}

function decodeFrame(bytes: Uint8Array): RefereeMessage | undefined {
  const seats = (bytes.length - 3) / 4;
  if (!Number.isInteger(seats) || seats < 1) return undefined;
  const words = Array.from({ length: 2 * seats }, (_, index) => wordAt(bytes, 3 + 2 * index));
  return { type: "frame", tick: wordAt(bytes, 1), inputs: words.slice(0, seats), stamps: words.slice(seats) };
}
