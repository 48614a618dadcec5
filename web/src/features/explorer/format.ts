import { readyNetwork } from "../../chain/networkState";
import { t } from "../../ui/language";
import { exactAmount, isSameAddress, type Unit } from "../../ui/text";

/** Formats an amount exactly: the figures of an equation must add up. */
export function amountOf(amount: string, unit: Unit = { decimals: 0, symbol: t("units") }): string {
  const [whole = "", fraction] = exactAmount(BigInt(amount.replace("-", "")), unit).split(".");
  return `${amount.startsWith("-") ? "−" : ""}${BigInt(whole).toLocaleString("en")}${fraction ? `.${fraction}` : ""} ${unit.symbol}`.trim();
}

export const COS = { decimals: 18, symbol: "COS" } as const;

const listedChain = (id: number) => readyNetwork()?.onchain?.chains.find(({ chainId }) => chainId === id);

/** Names a chain as the wallet does. */
export const chainName = (id: number, otherwise = t("chain {id}", { id })): string =>
  id === 0 ? t("layer 2") : (listedChain(id)?.name ?? otherwise);

/** Returns the coin in which a chain's gas is paid. Default: the home chain's. */
export const nativeTokenOn = (id = readyNetwork()?.chainId ?? 0): Unit => ({
  decimals: 18,
  symbol: listedChain(id)?.nativeSymbol ?? t("coins"),
});

/** Finds a token of the site by its own address on a chain, or by that of its lockbox. */
export const listedToken = (id: number, wanted: string): Unit | undefined =>
  readyNetwork()?.onchain?.tokens.find(({ contracts }) =>
    contracts.some(
      ({ chainId, address, exchange }) =>
        chainId === id && [address, exchange].some((each) => isSameAddress(each, wanted)),
    ),
  );

/** Formats an amount of layer 2, whose asset 0 is the home chain's coin. */
export function assetOf(amount: unknown, asset: unknown): string {
  const unit = asset === 0 ? nativeTokenOn() : readyNetwork()?.onchain?.tokens.find((token) => token.asset === asset);
  return amountOf(String(amount), unit ?? { decimals: 0, symbol: t("units of asset {asset}", { asset }) });
}

/** Turns a name such as `SessionOpen` into words. */
export const humanize = (name: string): string =>
  name.replace(/(?<=\w)([A-Z])(?=[a-z])/g, (letter) => ` ${letter.toLowerCase()}`);
