import type { Unit } from "../ui/text";
import type { Action } from "./transact";

export interface Amount extends Unit {
  readonly amount: bigint;
}

export const amountOf = (amount: bigint, { symbol, decimals, isItem }: Unit): Amount => ({
  amount,
  symbol,
  decimals,
  ...(isItem && { isItem }),
});

/** Something of a holder that is locked, on its way, or waits to be taken. */
export interface Position {
  readonly key: string;
  readonly title: string;
  /** An account whose short address is in the title. Pages show its name there. */
  readonly account?: string;
  /** Its state, in sentences. */
  readonly state: string;
  /** The part of the holder's total that it has, and no balance shows. */
  readonly holds?: Amount | undefined;
  /** True if it changes within moments. */
  readonly isMoving?: boolean;
  /** Unix seconds from which and until which it is locked. */
  readonly lock?: { readonly from: bigint; readonly until: bigint } | undefined;
  /** The next thing to do. */
  readonly action?: Action | undefined;
  /** An alternative that nothing calls for, such as leaving or renewing. */
  readonly option?: Action | undefined;
  /** Path of the page with its details. */
  readonly link?: string;
}

/** Returns the numbers from 0 to `count` − 1. */
export const upTo = (count: bigint): readonly bigint[] => Array.from({ length: Number(count) }, (_, i) => BigInt(i));

/** Reads a list for each of `items` at the same time, and joins them. */
export async function gather<Item, Row>(
  items: readonly Item[],
  read: (item: Item) => Promise<readonly Row[]>,
): Promise<readonly Row[]> {
  return (await Promise.all(items.map(read))).flat();
}
