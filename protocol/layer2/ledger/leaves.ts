import { WireReader, WireWriter, type Fields, type Values } from "../wireFormat";

/** A leaf's fields after its type byte; contracts/layer2/DESIGN.md explains each. */
const LEAVES = {
  Account: {
    type: 1,
    fields: { owner: "address", nonce: "u64", key: "address", keyExpiry: "u64", keyScope: "u8", keyGame: "u32" },
  },
  Balance: { type: 2, fields: { account: "u32", asset: "u32", amount: "u128" } },
  Item: { type: 3, fields: { account: "u32", id: "u256", amount: "u64" } },
  Allowance: { type: 4, fields: { account: "u32", id: "u256", amount: "u64" } },
  Game: {
    type: 5,
    fields: { gameId: "u64", rules: "address", asset: "u32", rakeBps: "u16", callGas: "u32", fees: "u128" },
  },
  Exit: { type: 7, fields: { owner: "address", asset: "u32", amount: "u128" } },
  ItemExit: { type: 8, fields: { owner: "address", id: "u256", amount: "u64" } },
  FeeExit: { type: 9, fields: { gameId: "u64", asset: "u32", amount: "u128" } },
} as const satisfies Record<string, { readonly type: number; readonly fields: Fields }>;

type FlatLeaves = typeof LEAVES;
type FlatKind = keyof FlatLeaves;

const SESSION_TYPE = 6;
const FINISHED_SESSION_TYPE = 10;
const SESSION_HEAD = {
  game: "u32",
  stake: "u128",
  players: "u8",
  joined: "u8",
  phase: "u8",
  moveSeconds: "u32",
  lifeSeconds: "u32",
  /** On the game clock, as is `endsBy`. */
  deadline: "u64",
  endsBy: "u64",
  /** Hash of the opener's account, its owner, its nonce and the setup: no two sessions have the same. */
  opening: "u256",
} as const satisfies Fields;

const SEAT = { balance: "u32", nonce: "u64" } as const satisfies Fields;

/** Phases of a session. */
export const WAITING = 0;
export const RUNNING = 1;

export interface SessionLeaf extends Values<typeof SESSION_HEAD> {
  readonly kind: "Session";
  /** Leaf of each player's balance; 0 for a free seat. */
  readonly balances: readonly number[];
  /** For each seat, the nonce after that of its latest move. */
  readonly moveNonces: readonly bigint[];
  /** Game state; the setup while the session waits for players. */
  readonly state: Uint8Array;
  /** Id of the item that each player has shown, 0 for none; empty once it runs, and if it is played without items. */
  readonly items: readonly bigint[];
}

/** A session that was paid by its outcome, until its leaf is reused. `endsBy` is the Unix time of the payment. */
export interface FinishedSessionLeaf extends Omit<SessionLeaf, "kind"> {
  readonly kind: "FinishedSession";
}

/** Fields behind those of an item that is for sale: `amount` pieces for `price`, paid to the balance `receive`. */
const OFFER = { amount: "u64", receive: "u32", price: "u128", until: "u64" } as const satisfies Fields;
export type Offer = Values<typeof OFFER>;

export type LeafOf<Kind extends FlatKind | "Session" | "FinishedSession"> = Kind extends FlatKind
  ? { readonly kind: Kind } & Values<FlatLeaves[Kind]["fields"]> &
      (Kind extends "Item" ? { readonly offer?: Offer } : unknown)
  : Extract<SessionLeaf | FinishedSessionLeaf, { readonly kind: Kind }>;

export type Leaf = { [Kind in FlatKind]: LeafOf<Kind> }[FlatKind] | SessionLeaf | FinishedSessionLeaf;
export type LeafKind = Leaf["kind"];

const KINDS = new Map<number, FlatKind>(
  (Object.keys(LEAVES) as FlatKind[]).map((kind) => [LEAVES[kind].type, kind] as const),
);

const writer = new WireWriter();

export function encodeLeaf(leaf: Leaf): Uint8Array {
  writer.clear();
  if (leaf.kind === "Session" || leaf.kind === "FinishedSession") {
    writer.write("u8", leaf.kind === "Session" ? SESSION_TYPE : FINISHED_SESSION_TYPE).writeAll(SESSION_HEAD, leaf);
    leaf.balances.forEach((balance, seat) => writer.writeAll(SEAT, { balance, nonce: leaf.moveNonces[seat] ?? 0n }));
    writer.write("bytes16", leaf.state);
    for (const id of leaf.items) writer.write("u256", id);
    return writer.bytes();
  }
  const { type, fields } = LEAVES[leaf.kind];
  writer.write("u8", type).writeAll(fields as Fields, leaf as unknown as Values<Fields>);
  if (leaf.kind === "Item" && leaf.offer !== undefined) writer.writeAll(OFFER, leaf.offer);
  return writer.bytes();
}

/** Decodes a leaf; undefined if the bytes are not exactly one leaf. */
export function decodeLeaf(bytes: Uint8Array): Leaf | undefined {
  const reader = new WireReader(bytes);
  const type = reader.read("u8") as number | undefined;
  if (type === undefined) return undefined;
  const kind = KINDS.get(type);
  const leaf = kind === undefined ? readSession(reader, type) : readFlat(reader, kind);
  return reader.left === 0 ? leaf : undefined;
}

function readFlat(reader: WireReader, kind: FlatKind): Leaf | undefined {
  const leaf = reader.readInto({ kind }, LEAVES[kind].fields as Fields) as Leaf | undefined;
  if (leaf?.kind !== "Item" || reader.left === 0) return leaf;
  const offer = reader.readAll(OFFER);
  return offer && { ...leaf, offer };
}

function readSession(reader: WireReader, type: number): Leaf | undefined {
  if (type !== SESSION_TYPE && type !== FINISHED_SESSION_TYPE) return undefined;
  const head = reader.readAll(SESSION_HEAD);
  if (head === undefined) return undefined;
  const balances: number[] = [];
  const moveNonces: bigint[] = [];
  for (let i = 0; i < head.players; i++) {
    const seat = reader.readAll(SEAT);
    if (seat === undefined) return undefined;
    balances.push(seat.balance);
    moveNonces.push(seat.nonce);
  }
  const state = reader.read("bytes16") as Uint8Array | undefined;
  if (state === undefined) return undefined;
  const items = Array.from({ length: Math.floor(reader.left / 32) }, () => reader.read("u256") as bigint);
  return { kind: type === SESSION_TYPE ? "Session" : "FinishedSession", ...head, balances, moveNonces, state, items };
}
