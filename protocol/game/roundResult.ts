const BPS = 10_000n;

/**
 * Computes the balances after a round of a state channel. Each participant pays the wager and receives their share of
 * the pot, rounded down. The last participant also gets the rounding remainder. Mirrors
 * `contracts/game/libraries/RoundPayout.sol`.
 * @param wager Each participant's wager, which must not exceed the smallest balance.
 * @param shareBps Each participant's share of the pot, in basis points. The shares must add up to 10,000.
 */
export function roundResult(balances: readonly bigint[], wager: bigint, shareBps: readonly bigint[]): bigint[] {
  if (shareBps.length !== balances.length || shareBps.reduce((sum, share) => sum + share, 0n) !== BPS) {
    throw new RangeError(
      `the ${shareBps.length} shares are not a valid split of the pot among ${balances.length} players`,
    );
  }
  const pot = wager * BigInt(balances.length);
  const parts = shareBps.map((share) => (pot * share) / BPS);
  const lost = parts.reduce((rest, part) => rest - part, pot);
  const last = balances.length - 1;
  return balances.map((balance, index) => balance - wager + (parts[index] as bigint) + (index === last ? lost : 0n));
}
