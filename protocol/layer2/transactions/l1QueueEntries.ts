import { SIGNATURE_BYTES, TRANSACTIONS, encodeTransaction, readTransaction, type Transaction } from "./transactions";
import { WireReader, WireWriter, type Fields, type Values } from "../wireFormat";

/**
 * The types of L1 queue entries, other than forced transactions. Each lists the fields that are encoded after
 * `queuedAt` and the kind byte.
 */
const ENTRIES = {
  Deposit: { kind: 1, fields: { to: "address", balance: "u32", asset: "u32", amount: "u128" } },
  ItemDeposit: { kind: 2, fields: { to: "address", account: "u32", id: "u256", amount: "u64" } },
  ListGame: { kind: 4, fields: { gameId: "u64", rules: "address", asset: "u32", rakeBps: "u16", callGas: "u32" } },
  Allow: { kind: 5, fields: { to: "address", account: "u32", id: "u256", amount: "u64" } },
  ListItem: { kind: 6, fields: { market: "u32", id: "u256", asset: "u32", royaltyBps: "u16", feeBps: "u16" } },
  CloseGame: { kind: 7, fields: { game: "u32", gameId: "u64" } },
  ReopenGame: { kind: 8, fields: { game: "u32", gameId: "u64" } },
} as const satisfies Record<string, { readonly kind: number; readonly fields: Fields }>;

type Definitions = typeof ENTRIES;
type PlainKind = keyof Definitions;

export type PlainEntryOf<Kind extends PlainKind> = {
  readonly kind: Kind;
  readonly queuedAt: bigint;
} & Values<Definitions[Kind]["fields"]>;

/**
 * A layer 2 transaction that was submitted through the L1 queue. It is authorized either by an attached signature or by
 * the layer 1 account that sent it.
 */
export interface ForcedEntry {
  readonly kind: "Forced";
  readonly queuedAt: bigint;
  readonly sender: Uint8Array;
  /**
   * The decoded transaction. Undefined if the bytes are not exactly one transaction plus its permitted trailing fields,
   * in which case the entry has no effect.
   */
  readonly transaction: Transaction | undefined;
  /** The transaction's signature. If present, it authorizes the transaction and `sender` is ignored. */
  readonly signature?: Uint8Array;
  /**
   * The last nonce at which the transaction is valid. Applying it consumes all nonces up to and including this one. If
   * undefined, the transaction consumes only the next nonce.
   */
  readonly lastNonce: bigint | undefined;
  /**
   * The hash of the leaf contents that the sender expects the transaction to refer to (see `contextHashOf`). If absent,
   * the contents are not checked.
   */
  readonly contextHash?: Uint8Array;
}

export type L1QueueEntry = { [Kind in PlainKind]: PlainEntryOf<Kind> }[PlainKind] | ForcedEntry;

const FORCED_KIND = 3;
const NONCE_BYTES = 8;
const HASH_BYTES = 32;
const KINDS = new Map<number, PlainKind>(
  (Object.keys(ENTRIES) as PlainKind[]).map((kind) => [ENTRIES[kind].kind, kind] as const),
);

/** Decodes an L1 queue entry. Returns undefined if the bytes are not an entry that layer 1 could have queued. */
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

/**
 * Returns true if forcing this transaction without a signature requires a `contextHash`. This applies to transactions
 * that act on a seat in a game session, because another session may have reused the leaf index by the time they
 * execute.
 */
export function needsContext({ kind }: Transaction): boolean {
  return kind === "SessionJoin" || kind === "SessionLeave" || kind === "SessionMove" || kind === "GiveSeat";
}

/**
 * Encodes the argument of `Rollup.force` for a transaction that is authorized by its layer 1 sender instead of a
 * signature.
 *
 * With `lastNonce`, the transaction expires after that nonce and consumes all nonces up to it. With `contextHash`, it
 * is valid only while the contents of the leaves that it refers to match that hash.
 */
export function forcedBytes(transaction: Transaction, lastNonce?: bigint, contextHash?: Uint8Array): Uint8Array {
  const nonce = lastNonce === undefined ? [] : new WireWriter().write("u64", lastNonce).bytes();
  return Uint8Array.from([...encodeTransaction(transaction), ...(contextHash ?? []), ...nonce]);
}

/**
 * Encodes an L1 queue entry exactly as layer 1 does. The `body` of a forced entry is either a signed transaction or the
 * result of {@link forcedBytes}.
 */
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
