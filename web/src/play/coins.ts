/** Each player's stake on this site, in wei. */
export const stakeOf = ({ stake }: { readonly stake: string }): bigint => BigInt(stake);
/** Sum of the stakes that a browser's session key may make before the owner renews it, in wei. */
export const budgetOf = (network: { readonly stake: string }): bigint => 5n * stakeOf(network);
