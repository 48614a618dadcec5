/** Asset kinds, numbered as in the contract's `Kind`. */
export const KIND = { character: 0, item: 1, equipment: 2 } as const;
export type KindName = keyof typeof KIND;

/**
 * A decoded `GameAssets` token ID. Its fields and their widths in bits are `game 64 | kind 8 | traits 8 | number 48 |
 * serial 128`.
 */
export interface AssetId {
  readonly gameId: bigint;
  readonly kind: KindName;
  /** True if the item is non-fungible, so that each copy has its own ID. */
  readonly unique: boolean;
  /** True if the item is soulbound and cannot be transferred. */
  readonly bound: boolean;
  /** The item's number within its game, starting at 1. */
  readonly number: bigint;
  /** The serial number of a unique item's copy, starting at 1. It is 0 in the ID of the item itself. */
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

/** Decodes an asset ID. Returns undefined if it cannot be the ID of any item. */
export function readAssetId(id: bigint): AssetId | undefined {
  const traits = (id >> 176n) & 0xffn;
  const kind = KINDS[Number((id >> 184n) & 0xffn)];
  const parts = { gameId: id >> 192n, number: (id >> 128n) & 0xffffffffffffn, serial: id & SERIAL_MASK };
  if (kind === undefined || traits > (UNIQUE | BOUND) || parts.gameId === 0n || parts.number === 0n) return undefined;
  return { ...parts, kind, unique: (traits & UNIQUE) !== 0n, bound: (traits & BOUND) !== 0n };
}

/** Returns the ID of the item that an asset is a copy of, by clearing its serial number. */
export function itemOf(id: bigint): bigint {
  return id & ~SERIAL_MASK;
}

/**
 * Returns the asset ID of an item that is listed in a game's manifest. Such items are fungible, transferable equipment.
 */
export const equipmentId = (gameId: number, number: number): bigint =>
  assetId({
    gameId: BigInt(gameId),
    number: BigInt(number),
    kind: "equipment",
    unique: false,
    bound: false,
    serial: 0n,
  });
