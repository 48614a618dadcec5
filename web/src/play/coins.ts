const WEI = 10n ** 18n;
const DECIMALS = 6n;

/** Each player's stake on this site, in wei. */
export const stakeOf = ({ stake }: { readonly stake: string }): bigint => BigInt(stake);
/** Sum of the stakes that a browser's session key may make before the owner renews it, in wei. */
export const budgetOf = (network: { readonly stake: string }): bigint => 5n * stakeOf(network);

/** Formats an amount in wei with at most six decimals, rounded down. */
export function coins(wei: bigint): string {
  const sign = wei < 0n ? "−" : "";
  const scaled = ((wei < 0n ? -wei : wei) * 10n ** DECIMALS) / WEI;
  const unit = 10n ** DECIMALS;
  const fraction = `${scaled % unit}`.padStart(Number(DECIMALS), "0").replace(/0+$/, "");
  return `${sign}${scaled / unit}${fraction === "" ? "" : `.${fraction}`}`;
}
