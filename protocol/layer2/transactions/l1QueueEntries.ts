import { SIGNATURE_BYTES, TRANSACTIONS, encodeTransaction, readTransaction, type Transaction } from "./transactions";
import { WireReader, WireWriter, type Fields, type Values } from "../wireFormat";

/** Entries that layer 1 queues: their fields after `queuedAt` and the kind. */
const ENTRIES = {
  Deposit: { kind: 1, fields: { to: "address", balance: "u32", asset: "u32", amount: "u128" } },
  ItemDeposit: { kind: 2, fields: { to: "address", account: "u32", id: "u256", amount: "u64" } },
  ListGame: { kind: 4, fields: { gameId: "u64", rules: "address", asset: "u32", rakeBps: "u16", callGas: "u32" } },
  Allow: { kind: 5, fields: { to: "address", account: "u32", id: "u256", amount: "u64" } },
  ListItem: { kind: 6, fields: { market: "u32", id: "u256", asset: "u32", royaltyBps: "u16", feeBps: "u16" } },
  CloseGame: { kind: 7, fields: { game: "u32", gameId: "u64" } },
} as const satisfies Record<string, { readonly kind: number; readonly fields: Fields }>;

type Definitions = typeof ENTRIES;
type PlainKind = keyof Definitions;

export type PlainEntryOf<Kind extends PlainKind> = {
  readonly kind: Kind;
  readonly queuedAt: bigint;
} & Values<Definitions[Kind]["fields"]>;

/** A transaction from layer 1: with its signature, or authorized by its sender. */
export interface ForcedEntry {
  readonly kind: "Forced";
  readonly queuedAt: bigint;
  readonly sender: Uint8Array;
  /** Undefined if the bytes are not exactly one transaction with what may follow it: it has no effect then. */
  readonly transaction: Transaction | undefined;
  /** Signature that authorizes it in the sender's place. */
  readonly signature?: Uint8Array;
  /** Last nonce at which it is valid; it uses up all nonces up to there. Undefined: it uses the next one. */
  readonly lastNonce: bigint | undefined;
  /** Hash of the leaves' context that the sender expects (`contextHashOf`); absent for any. */
  readonly contextHash?: Uint8Array;
}

export type L1QueueEntry = { [Kind in PlainKind]: PlainEntryOf<Kind> }[PlainKind] | ForcedEntry;

const FORCED_KIND = 3;
const NONCE_BYTES = 8;
const HASH_BYTES = 32;
const KINDS = new Map<number, PlainKind>(
  (Object.keys(ENTRIES) as PlainKind[]).map((kind) => [ENTRIES[kind].kind, kind] as const),
);

/** Decodes a queue entry; undefined for bytes that layer 1 never queues. */
export function decodeL1QueueEntry(bytes: Uint8Array): L1QueueEntry | undefined {
  const reader = new WireReader(bytes);
  const head = reader.readAll({ queuedAt: "u64", kind: "u8" });
  if (head === undefined) return undefined;
  const { queuedAt } = head;
  if (head.kind === FORCED_KIND) return readForced(reader, queuedAt);
  const kind = KINDS.get(head.kind);
  const values = kind === undefined ? undefined : reader.readAll(ENTRIES[kind].fields as Fields);
  if (values === undefined || reader.left !== 0) return undefined;
  return { kind, queuedAt, ...values } as unknown as L1QueueEntry;
}

function readForced(reader: WireReader, queuedAt: bigint): ForcedEntry | undefined {
  const sender = reader.read("address") as Uint8Array | undefined;
  if (sender === undefined) return undefined;
  const transaction = readTransaction(reader);
  const entry = { kind: "Forced", queuedAt, sender, transaction, lastNonce: undefined } as const;
  if (transaction === undefined) return entry;
  if (TRANSACTIONS[transaction.kind].signed && reader.left === SIGNATURE_BYTES) {
    return { ...entry, signature: Uint8Array.from(reader.take(SIGNATURE_BYTES) as Uint8Array) };
  }
  const hash = reader.take(HASH_BYTES);
  const expected = hash?.some((byte) => byte !== 0) === true && { contextHash: Uint8Array.from(hash) };
  const lastNonce = reader.left === NONCE_BYTES ? (reader.read("u64") as bigint) : undefined;
  return { ...entry, transaction: reader.left === 0 ? transaction : undefined, lastNonce, ...expected };
}

/** True if its sender authorizes a transaction only with its context: a session's index may be another's by then. */
export function needsContext({ kind }: Transaction): boolean {
  return kind === "SessionJoin" || kind === "SessionLeave" || kind === "SessionMove" || kind === "GiveSeat";
}

/**
 * Encodes the argument of `Rollup.force` for a transaction that its sender authorizes. With `lastNonce` the transaction expires after that nonce and uses up all
 * nonces up to it. With `contextHash` it is valid only while its leaves have that context.
 */
export function forcedBytes(transaction: Transaction, lastNonce?: bigint, contextHash?: Uint8Array): Uint8Array {
  const nonce = lastNonce === undefined ? [] : new WireWriter().write("u64", lastNonce).bytes();
  return Uint8Array.from([...encodeTransaction(transaction), ...(contextHash ?? []), ...nonce]);
}

/** Encodes an entry as layer 1 does; a forced one contains a signed transaction, or the result of {@link forcedBytes}. */
export function encodeL1QueueEntry(
  entry:
    | Exclude<L1QueueEntry, ForcedEntry>
    | (Omit<ForcedEntry, "transaction" | "signature" | "lastNonce" | "contextHash"> & { readonly body: Uint8Array }),
): Uint8Array {
  const writer = new WireWriter().write("u64", entry.queuedAt);
  if (entry.kind === "Forced") {
    const head = writer.write("u8", FORCED_KIND).write("address", entry.sender).bytes();
    return Uint8Array.from([...head, ...entry.body]);
  }
  const { kind, fields } = ENTRIES[entry.kind];
  return writer
    .write("u8", kind)
    .writeAll(fields as Fields, entry as unknown as Values<Fields>)
    .bytes();
}
