const WEI = 10n ** 18n;
const DECIMALS = 4n;

/** Each player's stake, in wei. */
export const STAKE = 10n ** 17n;
/** Sum of the stakes that a browser's session key may make before the owner renews it, in wei. */
export const BUDGET = 5n * STAKE;

/** The part of a withdrawal that goes to the account which pays its receiver at once: 0.1 %. */
export const exitFee = (wei: bigint): bigint => wei / 1_000n;

/** Formats an amount in wei with at most four decimals, rounded down. */
export function coins(wei: bigint): string {
  const sign = wei < 0n ? "−" : "";
  const scaled = ((wei < 0n ? -wei : wei) * 10n ** DECIMALS) / WEI;
  const unit = 10n ** DECIMALS;
  const fraction = `${scaled % unit}`.padStart(Number(DECIMALS), "0").replace(/0+$/, "");
  return `${sign}${scaled / unit}${fraction === "" ? "" : `.${fraction}`}`;
}
