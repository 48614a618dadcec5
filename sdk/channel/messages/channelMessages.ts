import { keccak256, toUtf8Bytes } from "ethers";
import * as z from "zod";
import { MAX_PARTICIPANTS } from "../../../protocol/game/channelFault";
import { MAX_INPUT_BYTES, MAX_STATE_BYTES } from "../../../protocol/game/gameCall";
import { isHexBytes } from "../../../protocol/hex";
import { isSdkErrorCode, type SdkErrorCode } from "../../errors";

const MAX_UINT64 = (1n << 64n) - 1n;
const MAX_UINT128 = (1n << 128n) - 1n;

function uint(max: bigint): z.ZodType<bigint, unknown> {
  return z
    .string()
    .regex(/^(0|[1-9][0-9]{0,38})$/)
    .transform((digits) => BigInt(digits))
    .refine((value) => value <= max);
}

function hex(maxBytes: number): z.ZodType<string, unknown> {
  return z
    .string()
    .max(2 + 2 * maxBytes)
    .regex(/^0x[0-9a-f]*$/)
    .refine(isHexBytes);
}

const player = z
  .int()
  .min(0)
  .max(MAX_PARTICIPANTS - 1);
const signature = z.string().regex(/^0x[0-9a-f]{128}$/);
const balances = z.array(uint(MAX_UINT128)).min(2).max(MAX_PARTICIPANTS).readonly();
const version = uint(MAX_UINT64);
const terms = { stake: uint(MAX_UINT128), setup: hex(MAX_INPUT_BYTES) };

const step = z.discriminatedUnion("kind", [
  z.strictObject({ kind: z.literal("begin"), ...terms }),
  z.strictObject({ kind: z.literal("move"), player, move: hex(MAX_INPUT_BYTES) }),
  z.strictObject({ kind: z.literal("settle") }),
  z.strictObject({ kind: z.literal("void") }),
]);

const state = z.strictObject({
  channelId: z.string().regex(/^0x[0-9a-f]{64}$/),
  version,
  stake: uint(MAX_UINT128),
  balances,
  gameState: hex(MAX_STATE_BYTES),
});

export const signedStateSchema = z.strictObject({
  state,
  signatures: z.array(signature).max(MAX_PARTICIPANTS).readonly(),
});

export const proposalSchema = z.strictObject({
  proposer: player,
  step,
  state,
  signatures: z.array(signature.nullable()).min(2).max(MAX_PARTICIPANTS).readonly(),
});

export const closingSchema = z.strictObject({
  version,
  balances,
  signatures: z.array(signature.nullable()).min(2).max(MAX_PARTICIPANTS).readonly(),
});

export const requestSchema = z.strictObject({ version, step });
export const termsSchema = z.strictObject(terms);

const message = z.discriminatedUnion("type", [
  // Carries the sender's stored channel state. It is sent when a connection opens and whenever versions differ.
  z.strictObject({
    type: z.literal("hello"),
    agreed: signedStateSchema,
    pending: proposalSchema.nullable(),
    closing: closingSchema.nullable(),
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
    of: z.string().max(16),
    version,
    code: z.custom<SdkErrorCode>((code) => typeof code === "string" && isSdkErrorCode(code)),
    signature: signature.nullable(),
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
