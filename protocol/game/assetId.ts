/** Asset kinds, numbered as in the contract's `Kind`. */
export const KIND = { character: 0, item: 1, equipment: 2 } as const;
export type KindName = keyof typeof KIND;

/** Decoded asset id: `game 64 | kind 8 | traits 8 | number 48 | serial 128`. */
export interface AssetId {
  readonly gameId: bigint;
  readonly kind: KindName;
  /** True: each piece has its own id. */
  readonly unique: boolean;
  /** True: not transferable. */
  readonly bound: boolean;
  /** Number of the item in its game, from 1. */
  readonly number: bigint;
  /** Number of the piece, from 1; 0 for the item itself. */
  readonly serial: bigint;
}

const KINDS = Object.keys(KIND) as readonly KindName[];
const SERIAL_MASK = (1n << 128n) - 1n;
const UNIQUE = 1n;
const BOUND = 2n;

export function assetId({ gameId, kind, unique, bound, number, serial }: AssetId): bigint {
  const traits = (unique ? UNIQUE : 0n) | (bound ? BOUND : 0n);
  return (gameId << 192n) | (BigInt(KIND[kind]) << 184n) | (traits << 176n) | (number << 128n) | serial;
}

/** Decodes an asset id; undefined if no item can have it. */
export function readAssetId(id: bigint): AssetId | undefined {
  const traits = (id >> 176n) & 0xffn;
  const kind = KINDS[Number((id >> 184n) & 0xffn)];
  const parts = { gameId: id >> 192n, number: (id >> 128n) & 0xffffffffffffn, serial: id & SERIAL_MASK };
  if (kind === undefined || traits > (UNIQUE | BOUND) || parts.gameId === 0n || parts.number === 0n) return undefined;
  return { ...parts, kind, unique: (traits & UNIQUE) !== 0n, bound: (traits & BOUND) !== 0n };
}

/** Id of the item that a piece belongs to. */
export function itemOf(id: bigint): bigint {
  return id & ~SERIAL_MASK;
}

/** Id of an item of a game's manifest. */
export const equipmentId = (gameId: number, number: number): bigint =>
  assetId({
    gameId: BigInt(gameId),
    number: BigInt(number),
    kind: "equipment",
    unique: false,
    bound: false,
    serial: 0n,
  });
