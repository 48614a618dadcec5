import * as z from "zod/mini";

/*
 * The virtual world's extensions to Nostr. They cover visitor presence, the world's event kinds, and the voucher that
 * links a visit to an account.
 */

export const NOSTR_PATH = "/nostr";
/** The maximum size of a WebSocket frame sent by a client, in bytes. */
export const MAX_FRAME_BYTES = 2_048;
/**
 * The maximum length of a chat message, in UTF-16 code units. A message of this length in any writing system still fits
 * in one frame after encryption and signing.
 */
export const MAX_CHAT_LENGTH = 280;
/**
 * The presence settings of the virtual world. They are the interval between pose updates, the maximum number of other
 * visitors that a client can see, and the maximum distance at which it sees them.
 */
export const SIGHT = { tickMs: 100, visitors: 24, metres: 48 } as const;
/** The maximum absolute value of each component of a `Pose`. */
export const MAX_POSE = 3_020;
/**
 * The Nostr event kinds that the virtual world uses. `auth` is defined by NIP-42. The other three are ephemeral events
 * whose content is encrypted with NIP-44.
 */
export const KINDS = { auth: 22_242, chat: 24_370, question: 24_371, response: 24_372 } as const;
/**
 * The lifetime of a `Voucher`, in seconds. Verifiers accept up to twice this lifetime to allow for clock differences
 * between devices.
 */
export const VOUCHER_SECONDS = 86_400;

const matching = (pattern: RegExp) => z.string().check(z.regex(pattern));
const part = z.number().check(z.minimum(-MAX_POSE), z.maximum(MAX_POSE));
const whole = z.int().check(z.minimum(0));

export const hex32 = matching(/^[0-9a-f]{64}$/);
const accountSchema = matching(/^0x[0-9a-fA-F]{40}$/);
/** The schema of a `GameAssets` item ID as a decimal string. */
export const itemSchema = matching(/^[1-9]\d{0,76}$/);

export const poseSchema = z.tuple([part, part, part, part]);
/**
 * A visitor's position and rotation in the virtual world. The coordinates are metres east, up and south of the centre
 * of the plaza.
 */
export type Pose = readonly [x: number, y: number, z: number, turn: number];

/** Schema of an event (NIP-01). It does not check the signature. */
export const eventSchema = z.object({
  id: hex32,
  pubkey: hex32,
  created_at: whole,
  kind: whole,
  tags: z.array(z.array(z.string())),
  content: z.string(),
  sig: matching(/^[0-9a-f]{128}$/),
});
export type NostrEvent = z.output<typeof eventSchema>;

export const tagOf = ({ tags }: NostrEvent, name: string): string | undefined => tags.find(([it]) => it === name)?.[1];

/** The chain and the `GameAssets` contract on which a Nostr relay's key server checks item ownership. */
const realm = { chainId: whole, assets: accountSchema };

/**
 * The schema of the fields that the web app reads from a Nostr relay's information document (NIP-11). `self` is the
 * public key of the relay's key server.
 */
export const relayInfoSchema = z.object({ ...realm, self: hex32 });

const voucherSchema = z.object({
  ...realm,
  account: accountSchema,
  until: whole,
  signature: matching(/^0x[0-9a-fA-F]{128,130}$/),
});
/** An account's signed statement that a Nostr key may act on its behalf until the Unix time `until`. */
export type Voucher = z.output<typeof voucherSchema>;

/**
 * Returns the EIP-712 data that an account signs to create a `Voucher` for the Nostr key that it uses during a visit to
 * the virtual world.
 */
export const visitData = (key: string, { chainId, assets, until }: Omit<Voucher, "account" | "signature">) => ({
  domain: { name: "COS GameNet visit", version: "1", chainId, verifyingContract: assets },
  types: {
    Visit: [
      { name: "relayKey", type: "bytes32" },
      { name: "until", type: "uint64" },
    ],
  },
  message: { relayKey: `0x${key}`, until },
});

export const cardSchema = z.object({
  alias: z.optional(z.string().check(z.regex(/^[0-9a-f]{4}$/))),
  voucher: z.optional(voucherSchema),
  wears: z.optional(itemSchema),
});
/**
 * The identity that a visitor presents to others in the virtual world. It can have an alias, a voucher for their
 * account, and the item that they wear. An alias is four hex digits that anyone can choose, so it proves nothing.
 */
export type Card = z.output<typeof cardSchema>;

const inSight = <Entry extends z.ZodMiniType>(entry: Entry) => z.array(entry).check(z.maxLength(SIGHT.visitors));

/**
 * The schema of a `NEAR` frame. The frame contains the poses of all visible visitors, followed by the public keys and
 * cards that the receiving client does not have yet.
 */
export const nearSchema = z.tuple([
  z.literal("NEAR"),
  inSight(z.tuple([whole, poseSchema])),
  inSight(z.tuple([whole, hex32, z.nullable(cardSchema)])),
]);

/** The schema of a request to the key server for the decryption key of a token-gated file. */
export const questionSchema = z.object({ header: z.string(), item: z.string(), voucher: voucherSchema });
export type Question = z.output<typeof questionSchema>;

export const keyResponseSchema = z.object({
  key: z.optional(hex32),
  error: z.optional(z.enum(["NOT_VOUCHED", "BAD_LOCK", "NOT_HELD", "RPC_UNAVAILABLE"])),
});
export type KeyResponse = z.output<typeof keyResponseSchema>;

/** Parses and validates JSON. Returns undefined if the text is not valid JSON or does not match the schema. */
export function parseJson<Value>(schema: z.ZodMiniType<Value>, text: string): Value | undefined {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
