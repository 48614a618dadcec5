import type { Amount, Unit } from "../ui/text";
import type { Action } from "./transact";

export const amountOf = (amount: bigint, { symbol, decimals, isItem, itemId }: Unit): Amount => ({
  amount,
  symbol,
  decimals,
  ...(isItem && { isItem, itemId }),
});

/** Assets of an account that are locked, in transit, or waiting to be claimed. */
export interface Position {
  readonly key: string;
  readonly title: string;
  /**
   * An account whose shortened address appears in the title. The interface replaces that address with the account's
   * name.
   */
  readonly account?: string;
  /** A description of the position's current state, for display. */
  readonly state: string;
  /** The amount that the position adds to the account's total, and that no balance includes. */
  readonly holds?: Amount | undefined;
  /** True if the position is expected to change within moments. */
  readonly isMoving?: boolean;
  /** Start and end of the lock period, in Unix seconds. */
  readonly lock?: { readonly from: bigint; readonly until: bigint } | undefined;
  /** The next action that the user should take. */
  readonly action?: Action | undefined;
  /** An optional action, such as unstaking or renewing. */
  readonly option?: Action | undefined;
  /** Path of the page that shows the position's details. */
  readonly link?: string;
}

/** Returns the numbers from 0 to `count` − 1. */
export const upTo = (count: bigint): readonly bigint[] => Array.from({ length: Number(count) }, (_, i) => BigInt(i));

/** Calls `read` for all `items` concurrently, and concatenates the resulting lists. */
export async function gather<Item, Row>(
  items: readonly Item[],
  read: (item: Item) => Promise<readonly Row[]>,
): Promise<readonly Row[]> {
  return (await Promise.all(items.map(read))).flat();
}
