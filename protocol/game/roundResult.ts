const BPS = 10_000n;

/**
 * Balances after a round: each minus its stake plus its share of the pot, rounded down; the last participant gets the
 * remainder. Twin of `contracts/game/libraries/RoundPayout.sol`.
 * @param stake Stake of each participant; at most the smallest balance.
 * @param shareBps One share per balance, summing to 10,000.
 */
export function roundResult(balances: readonly bigint[], stake: bigint, shareBps: readonly bigint[]): bigint[] {
  if (shareBps.length !== balances.length || shareBps.reduce((sum, share) => sum + share, 0n) !== BPS) {
    throw new RangeError(
      `the ${shareBps.length} shares are not a valid split of the pot among ${balances.length} players`,
    );
  }
  const pot = stake * BigInt(balances.length);
  const parts = shareBps.map((share) => (pot * share) / BPS);
  const lost = parts.reduce((rest, part) => rest - part, pot);
  const last = balances.length - 1;
  return balances.map((balance, index) => balance - stake + (parts[index] as bigint) + (index === last ? lost : 0n));
}
