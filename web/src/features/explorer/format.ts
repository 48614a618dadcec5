import { readyNetwork } from "../../chain/networkState";
import { t } from "../../ui/language";
import { amountText, exactAmount, isSameAddress, type Unit } from "../../ui/text";

const rawUnits = (): Unit => ({ decimals: 0, symbol: t("units") });

/** Formats an amount with all its digits, for detail views and for totals that must add up. */
export function amountOf(amount: string, unit = rawUnits()): string {
  const [whole = "", fraction] = exactAmount(BigInt(amount.replace("-", "")), unit).split(".");
  return `${amount.startsWith("-") ? "−" : ""}${BigInt(whole).toLocaleString("en")}${fraction ? `.${fraction}` : ""} ${unit.symbol}`.trim();
}

/** Formats an amount, which can be negative, rounded for sentences and lists. */
export const roundedAmountOf = (amount: string, unit = rawUnits()): string =>
  `${amount.startsWith("-") ? "−" : ""}${amountText(BigInt(amount.replace("-", "")), unit)}`;

export const COS = { decimals: 18, symbol: "COS" } as const;

const listedChain = (id: number) => readyNetwork()?.onchain?.chains.find(({ chainId }) => chainId === id);

/** Returns a chain's display name, the same one that the wallet page uses. Chain ID 0 stands for layer 2. */
export const chainName = (id: number, otherwise = t("chain {id}", { id })): string =>
  id === 0 ? t("layer 2") : (listedChain(id)?.name ?? otherwise);

/** Returns the unit of a chain's native token. The chain defaults to the home chain. */
export const nativeTokenOn = (id = readyNetwork()?.chainId ?? 0): Unit => ({
  decimals: 18,
  symbol: listedChain(id)?.nativeSymbol ?? t("native tokens"),
});

/** Finds one of the site's listed tokens by its address on a chain, or by the address of its lockbox. */
export const listedToken = (id: number, wanted: string): Unit | undefined =>
  readyNetwork()?.onchain?.tokens.find(({ contracts }) =>
    contracts.some(
      ({ chainId, address, exchange }) =>
        chainId === id && [address, exchange].some((each) => isSameAddress(each, wanted)),
    ),
  );

/** Returns the unit of a layer 2 asset. Asset 0 is the home chain's native token. */
export function assetUnit(asset: unknown): Unit {
  const unit = asset === 0 ? nativeTokenOn() : readyNetwork()?.onchain?.tokens.find((token) => token.asset === asset);
  return unit ?? { decimals: 0, symbol: t("units of asset {asset}", { asset }) };
}

/** Turns a name such as `SessionOpen` into words. */
export const humanize = (name: string): string =>
  name.replace(/(?<=\w)([A-Z])(?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`);
