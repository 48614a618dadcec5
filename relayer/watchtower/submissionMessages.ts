import * as z from "zod";
import { MAX_PARTICIPANTS } from "../../protocol/game/channelFault";
import { isHexBytes } from "../../protocol/hex";
import { address as account } from "../../runtime/json";

/** Request formats of the watchtower's HTTP API. Requests are JSON, with integers as decimal strings. */

/** Maximum request size in bytes: twice the size of the largest possible state and channel. */
export const SUBMISSION_BYTES = 16_384;

/** Decimal digits of 2^256. */
const MAX_DIGITS = 78;

function uint(bits: number) {
  return z
    .string()
    .regex(/^(0|[1-9][0-9]*)$/, "Expected a decimal integer")
    .max(MAX_DIGITS, `Expected less than 2^${bits}`)
    .transform((value) => BigInt(value))
    .refine((value) => value < 1n << BigInt(bits), `Expected less than 2^${bits}`);
}

const bytesHex = z
  .string()
  .refine(isHexBytes, "Expected bytes of hex, 0x-prefixed")
  .transform((value) => value.toLowerCase());

const signature = z
  .string()
  .regex(/^0x[0-9a-fA-F]{128}$/, "Expected 64 bytes of hex, 0x-prefixed")
  .transform((value) => value.toLowerCase());

export const submissionCodec = z.strictObject({
  chainId: uint(63),
  channel: z.strictObject({
    gameId: uint(256),
    rules: account,
    callGas: uint(32),
    token: account,
    participants: z
      .array(z.strictObject({ account, signer: account, deposit: uint(256) }))
      .max(MAX_PARTICIPANTS, `Expected at most ${MAX_PARTICIPANTS}`),
    challengeSeconds: uint(32),
    lifeSeconds: uint(32),
    nonce: uint(256),
  }),
  state: z.strictObject({
    version: uint(64),
    stake: uint(256),
    balances: z.array(uint(256)).max(MAX_PARTICIPANTS, `Expected at most ${MAX_PARTICIPANTS}`),
    gameState: bytesHex,
  }),
  signatures: z.array(signature).max(MAX_PARTICIPANTS, `Expected at most ${MAX_PARTICIPANTS}`),
});

/** A submitted channel state. */
export type Submission = z.output<typeof submissionCodec>;

export const storedStateQuery = z.strictObject({
  chainId: uint(63),
  channelId: z
    .string()
    .regex(/^0x[0-9a-fA-F]{64}$/, "Expected 32 bytes of hex, 0x-prefixed")
    .transform((value) => value.toLowerCase()),
});
