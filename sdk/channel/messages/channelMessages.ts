import { keccak256, toUtf8Bytes } from "ethers";
import * as z from "zod/mini";
import { MAX_PARTICIPANTS } from "../../../protocol/game/channelFault";
import { MAX_INPUT_BYTES, MAX_STATE_BYTES } from "../../../protocol/game/gameCall";
import { isHexBytes } from "../../../protocol/hex";
import { isSdkErrorCode, type SdkErrorCode } from "../../errors";

const MAX_UINT64 = (1n << 64n) - 1n;
const MAX_UINT128 = (1n << 128n) - 1n;

function uint(max: bigint): z.ZodMiniType<bigint, unknown> {
  return z
    .pipe(
      z.string().check(z.regex(/^(0|[1-9][0-9]{0,38})$/)),
      z.transform((digits: string) => BigInt(digits)),
    )
    .check(z.refine((value) => value <= max));
}

function hex(maxBytes: number): z.ZodMiniType<string, unknown> {
  return z.string().check(z.maxLength(2 + 2 * maxBytes), z.regex(/^0x[0-9a-f]*$/), z.refine(isHexBytes));
}

const player = z.int().check(z.minimum(0), z.maximum(MAX_PARTICIPANTS - 1));
const signature = z.string().check(z.regex(/^0x[0-9a-f]{128}$/));
const balances = z.readonly(z.array(uint(MAX_UINT128)).check(z.minLength(2), z.maxLength(MAX_PARTICIPANTS)));
const version = uint(MAX_UINT64);
const terms = { stake: uint(MAX_UINT128), setup: hex(MAX_INPUT_BYTES) };

const step = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("begin"), ...terms }),
  z.strictObject({ kind: z.literal("move"), player, move: hex(MAX_INPUT_BYTES) }),
  z.strictObject({ kind: z.literal("settle") }),
  z.strictObject({ kind: z.literal("void") }),
]);

const state = z.strictObject({
  channelId: z.string().check(z.regex(/^0x[0-9a-f]{64}$/)),
  version,
  stake: uint(MAX_UINT128),
  balances,
  gameState: hex(MAX_STATE_BYTES),
});

export const signedStateSchema = z.strictObject({
  state,
  signatures: z.readonly(z.array(signature).check(z.maxLength(MAX_PARTICIPANTS))),
});

export const proposalSchema = z.strictObject({
  proposer: player,
  step,
  state,
  signatures: z.readonly(z.array(z.nullable(signature)).check(z.minLength(2), z.maxLength(MAX_PARTICIPANTS))),
});

export const closingSchema = z.strictObject({
  version,
  balances,
  signatures: z.readonly(z.array(z.nullable(signature)).check(z.minLength(2), z.maxLength(MAX_PARTICIPANTS))),
});

export const requestSchema = z.strictObject({ version, step });
export const termsSchema = z.strictObject(terms);

const message = z.discriminatedUnion("type", [
  // Carries the sender's stored channel state. It is sent when a connection opens and whenever versions differ.
  z.strictObject({
    type: z.literal("hello"),
    agreed: signedStateSchema,
    pending: z.nullable(proposalSchema),
    closing: z.nullable(closingSchema),
    reply: z.boolean(),
  }),
  z.strictObject({ type: z.literal("propose"), proposer: player, step, state, signature }),
  z.strictObject({ type: z.literal("signed"), version, signature }),
  // Requests that the first participant propose a step. That participant orders the moves when any player may move.
  z.strictObject({ type: z.literal("request"), version, step, signature }),
  z.strictObject({ type: z.literal("invite"), version, ...terms, signature }),
  z.strictObject({ type: z.literal("accept"), version, ...terms, signature }),
  z.strictObject({ type: z.literal("decline"), version, ...terms, signature }),
  z.strictObject({ type: z.literal("close"), version, balances, signature }),
  z.strictObject({
    type: z.literal("refuse"),
    of: z.string().check(z.maxLength(16)),
    version,
    code: z.custom<SdkErrorCode>((code) => typeof code === "string" && isSdkErrorCode(code)),
    signature: z.nullable(signature),
  }),
]);

/** A message between peers about one channel. */
export type Message = z.infer<typeof message>;
export type MessageType = Message["type"];
export type MessageOf<Type extends MessageType> = Extract<Message, { readonly type: Type }>;
/**
 * The message types whose entire content is signed by the sender. Messages that contain a state carry that state's
 * signatures instead.
 */
export type SignedMessageType = "request" | "invite" | "accept" | "decline" | "refuse";
export type SignedMessage = MessageOf<SignedMessageType>;
type WithoutSignature<Each> = Each extends SignedMessage ? Omit<Each, "signature"> : never;
export type UnsignedMessage = WithoutSignature<SignedMessage>;

/** Parses a JSON value received from a peer. Returns `undefined` if it is not a valid channel message. */
export function parseMessage(body: unknown): Message | undefined {
  return message.safeParse(body).data;
}

/**
 * Converts a value to a canonical form for JSON, so that equal values serialize to the same text. Bigints become
 * decimal strings, and object keys are sorted.
 */
export function toWire(value: unknown): unknown {
  if (typeof value === "bigint") return value.toString();
  if (Array.isArray(value)) return value.map(toWire);
  if (typeof value !== "object" || value === null) return value;
  const names = Object.keys(value).sort();
  return Object.fromEntries(names.map((name) => [name, toWire(value[name as keyof typeof value])]));
}

/**
 * Computes the digest that the sender of a peer message signs. It covers the message and the channel ID, and is only
 * verified off chain.
 */
export function messageDigest(channelId: string, message: UnsignedMessage): string {
  const content = JSON.stringify(toWire({ ...message, signature: null }));
  return keccak256(toUtf8Bytes(`COS GameNet channel message\n${channelId}\n${content}`));
}
