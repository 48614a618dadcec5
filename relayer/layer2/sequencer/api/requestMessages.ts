import { ZeroAddress, getBytes, isHexString } from "ethers";
import { MAX_EXCLUDED } from "../../../../protocol/api/activity";
import { hexToBytes, isHexBytes } from "../../../../protocol/hex";
import { MAX_KEYS } from "../../../../protocol/layer2/transactions/transactions";
import * as z from "zod";
import { uint64, wholeNumber } from "../../../../runtime/json";

/** The maximum number of transactions in one submission. */
export const MAX_SUBMITTED = 256;
/** The maximum total size of the transactions in one submission, in bytes. */
export const MAX_BODY_BYTES = 131_072;
/** The maximum size of an HTTP request body or WebSocket message. It allows for a full submission encoded as hex. */
export const MAX_REQUEST_BYTES = 2 * MAX_BODY_BYTES + 4_096;
/** Settings of the WebSocket. */
export const SOCKET = { path: "/rollup/ws", maxBytes: MAX_REQUEST_BYTES } as const;
/** Maximum number of leaves per response. */
export const PAGE = 256;

const hex = z.string().refine(isHexBytes, "Expected bytes as hex, 0x-prefixed").transform(hexToBytes);

const addressBytes = z
  .string()
  .refine((value) => isHexString(value, 20), "Expected a 20-byte address, 0x-prefixed")
  .transform((value) => getBytes(value.toLowerCase()));

export const hash = z
  .string()
  .refine((value) => isHexString(value, 32), "Expected 32 bytes of hex, 0x-prefixed")
  .transform((value) => getBytes(value));

const transactions = z
  .array(hex)
  .min(1, "Expected at least one transaction")
  .max(MAX_SUBMITTED, `Expected at most ${MAX_SUBMITTED}`);

export const submission = z.strictObject({ transactions });

const leafIndex = wholeNumber(2 ** 32 - 1);
export const indexParams = z.strictObject({ index: leafIndex });
export const hashParams = z.strictObject({ hash });
export const addressParams = z.strictObject({ address: addressBytes });
export const page = z.strictObject({ after: leafIndex.default(0), limit: wholeNumber(PAGE).default(PAGE) });
export const nonceQuery = z.strictObject({ slot: wholeNumber(MAX_KEYS).default(0) });
const decimal = z
  .string()
  .regex(/^[0-9]{1,78}$/, "Expected a decimal integer")
  .transform((value) => BigInt(value));
export const offersQuery = page.extend({ id: decimal });
export const marketsQuery = z.strictObject({ id: decimal });
export const activityQuery = z.strictObject({
  exclude: z
    .string()
    .default("")
    .transform((list) => list.toLowerCase().split(",").filter(Boolean))
    .pipe(
      z
        .array(z.string().regex(/^0x[0-9a-f]{40}$/, "Expected a 20-byte address, 0x-prefixed"))
        .max(MAX_EXCLUDED, `Expected at most ${MAX_EXCLUDED} addresses`),
    ),
});
export const proofQuery = z.strictObject({
  at: z.enum(["posted", "final"], "Expected posted or final").default("final"),
});

export const signedLoan = z
  .strictObject({
    borrower: z
      .string()
      .regex(/^0x[0-9a-fA-F]{40}$/, "Expected a 20-byte address, 0x-prefixed")
      .toLowerCase(),
    gameId: uint64,
    shareBps: z.int("Expected basis points").min(1, "Expected at least 1").max(10_000, "Expected at most 10000"),
    until: uint64,
    signature: z.string().max(132, "Expected 64 or 65 bytes of hex"),
  })
  .refine(
    ({ borrower, gameId }) => (borrower === ZeroAddress) !== (gameId === 0n),
    "Set either borrower or gameId, and set the other to zero.",
  );

const compactSignature = hex.refine(({ length }) => length === 64, "Expected a compact signature of 64 bytes");

export const seatProof = z.object({ seatProof: compactSignature });

export const seatRequest = z.strictObject({
  index: z.int("Expected a leaf index").nonnegative().max(0xffff_ffff),
  opening: decimal,
  until: z.int("Expected a time in Unix seconds"),
  signature: compactSignature,
});

export const batchParams = z.strictObject({ number: uint64 });
export const segmentParams = z.strictObject({ number: uint64, segment: wholeNumber(65_535) });

const topics = z.strictObject({
  transactions: z.array(hash).max(1_000).default([]),
  sessions: z.array(z.int().nonnegative()).max(1_000).default([]),
  owners: z.array(addressBytes).max(1_000).default([]),
  batches: z.boolean().default(false),
});

export type Topics = z.output<typeof topics>;

const id = z.union([z.int(), z.string().max(64)]);

/** Message of a WebSocket client. */
export const clientMessage = z.union([
  z.strictObject({ id, submit: transactions }),
  z.strictObject({ id, ping: z.literal(true) }),
  z.strictObject({ id, subscribe: topics }),
  z.strictObject({ id, unsubscribe: topics }),
]);
