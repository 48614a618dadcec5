/** An amount of a token or an item. */
export interface Amount {
  /** The token's address, or the item's ID. */
  readonly asset: string | bigint;
  /** The amount in base units. */
  readonly amount: bigint;
  /** Formats an amount of this asset with its unit. */
  show(amount: bigint): string;
}

export const itemAmount = (id: bigint, amount: bigint): Amount => ({
  asset: id,
  amount,
  show: (units) => `${units} of item ${id}`,
});

/** Adds up the amounts of each asset, and formats the sums, as in "1.5 BNB, 20.0 COS". */
export function formatTotal(amounts: readonly Amount[]): string {
  const totals = new Map<Amount["asset"], Amount>();
  for (const each of amounts) {
    const earlier = totals.get(each.asset)?.amount ?? 0n;
    totals.set(each.asset, { ...each, amount: earlier + each.amount });
  }
  return Array.from(totals.values(), ({ amount, show }) => show(amount)).join(", ");
}
