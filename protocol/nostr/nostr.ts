import * as z from "zod/mini";

/* The world's additions to Nostr: presence, the kinds of its events, and an account's voucher for a visit. */

export const NOSTR_PATH = "/nostr";
/** Longest frame of a client, in bytes. */
export const MAX_FRAME_BYTES = 2_048;
/** Longest line of chat, in UTF-16 units. Encrypted and signed, it fits into a frame in any script. */
export const MAX_CHAT_LENGTH = 280;
/** Presence: the interval of poses, and the number and distance of the visitors in sight. */
export const SIGHT = { tickMs: 100, visitors: 24, metres: 48 } as const;
/** Highest value of each part of a pose, and the negative of the lowest. */
export const MAX_POSE = 3_020;
/** Kinds of events: NIP-42's, and three ephemeral ones whose content is encrypted by NIP-44. */
export const KINDS = { auth: 22_242, chat: 24_370, question: 24_371, response: 24_372 } as const;
/** Life of a voucher. A reader accepts twice as much, since devices' clocks differ. */
export const VOUCHER_SECONDS = 86_400;

const matching = (pattern: RegExp) => z.string().check(z.regex(pattern));
const part = z.number().check(z.minimum(-MAX_POSE), z.maximum(MAX_POSE));
const whole = z.int().check(z.minimum(0));

export const hex32 = matching(/^[0-9a-f]{64}$/);
const accountSchema = matching(/^0x[0-9a-fA-F]{40}$/);
/** Id of an item in `GameAssets`, decimal. */
export const itemSchema = matching(/^[1-9]\d{0,76}$/);

export const poseSchema = z.tuple([part, part, part, part]);
/** Metres east, up and south of the plaza's centre, and the turn. */
export type Pose = readonly [x: number, y: number, z: number, turn: number];

/** Schema of an event (NIP-01). It does not check the signature. */
export const eventSchema = z.object({
  ...{ id: hex32, pubkey: hex32, created_at: whole, kind: whole },
  ...{ tags: z.array(z.array(z.string())), content: z.string(), sig: matching(/^[0-9a-f]{128}$/) },
});
export type NostrEvent = z.output<typeof eventSchema>;

export const tagOf = ({ tags }: NostrEvent, name: string): string | undefined => tags.find(([it]) => it === name)?.[1];

/** The chain and the `GameAssets` whose items a relay's key host checks. */
const realm = { chainId: whole, assets: accountSchema };

/** Schema of the fields that pages read in a relay's information document (NIP-11). `self` is its key host. */
export const relayInfoSchema = z.object({ ...realm, self: hex32 });

const voucherSchema = z.object({
  ...{ ...realm, account: accountSchema, until: whole },
  signature: matching(/^0x[0-9a-fA-F]{128,130}$/),
});
/** An account's signature that a Nostr key speaks for it, until a time in Unix seconds. */
export type Voucher = z.output<typeof voucherSchema>;

/** Returns the data that an account signs (EIP-712) for a visit's key. */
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

export const cardSchema = z.object({ voucher: voucherSchema, wears: z.optional(itemSchema) });
/** The account and the item that a visitor shows. */
export type Card = z.output<typeof cardSchema>;

const inSight = <Entry extends z.ZodMiniType>(entry: Entry) => z.array(entry).check(z.maxLength(SIGHT.visitors));

/** Schema of the frame with the poses of all visitors in sight, and the keys and cards that are new to its receiver. */
export const nearSchema = z.tuple([
  z.literal("NEAR"),
  inSight(z.tuple([whole, poseSchema])),
  inSight(z.tuple([whole, hex32, z.nullable(cardSchema)])),
]);

/** Schema of a request for a locked file's key. */
export const questionSchema = z.object({ header: z.string(), item: z.string(), voucher: voucherSchema });
export type Question = z.output<typeof questionSchema>;

export const keyResponseSchema = z.object({
  key: z.optional(hex32),
  error: z.optional(z.enum(["NOT_VOUCHED", "BAD_LOCK", "NOT_HELD", "RPC_UNAVAILABLE"])),
});
export type KeyResponse = z.output<typeof keyResponseSchema>;

/** Parses JSON; undefined if it is none, or does not fit the schema. */
export function parseJson<Value>(schema: z.ZodMiniType<Value>, text: string): Value | undefined {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}
