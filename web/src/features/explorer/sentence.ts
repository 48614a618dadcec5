import type { IndexedEvent } from "../../../../protocol/api/indexerApi";
import { readyNetwork } from "../../chain/networkState";
import { rich, t } from "../../ui/language";
import { isSameAddress, momentText, percentText, shortHex } from "../../ui/text";
import { COS, assetUnit, chainName, humanize, listedToken, nativeTokenOn, roundedAmountOf } from "./format";
import { itemsText } from "./itemsText";
import { SENTENCES, ZERO_ADDRESS, findSentence } from "./sentences";
import { formatName } from "../../chain/deployedApps";
import { loadExtensions } from "./extensions";

/** Returns the explorer extensions provided by the optional applications that are deployed on this network. */
export const explorerExtensions = loadExtensions((app) => app.explorer?.());

/** A balance change caused by a layer 2 transaction. */
interface Gain {
  readonly owner: string;
  readonly asset: number;
  readonly amount: string;
}

const gainsIn = ({ args }: IndexedEvent): readonly Gain[] => (Array.isArray(args.gains) ? (args.gains as Gain[]) : []);

/** Formats the changes that a layer 2 transaction made to the balances of `owner`, as signed amounts. */
export const gainsOf = (event: IndexedEvent, owner: string): string =>
  gainsIn(event)
    .filter((gain) => isSameAddress(gain.owner, owner))
    .map(({ amount, asset }) => `${amount.startsWith("-") ? "" : "+"}${roundedAmountOf(amount, assetUnit(asset))}`)
    .join(" ");

/**
 * Describes an event in one sentence.
 * @param who Renders an address. Receives the contract name if the address is one of the site's contracts.
 * @param tokenOf Looks up a token's metadata. Override it to resolve tokens that the site does not list.
 */
export function sentenceOf<Part>(
  event: IndexedEvent,
  who: (address: string, contract?: string) => Part,
  tokenOf: typeof listedToken = listedToken,
): readonly (Part | string | undefined)[] {
  const { chainId, name, emitter } = event;
  const sentence = findSentence([SENTENCES, ...explorerExtensions().map(({ sentences }) => sentences)], event);
  const { result = "Applied" } = event.args;
  if (result !== "Applied") return [t("Transaction failed: {name} ({result})", { name: humanize(name), result })];
  if (sentence === undefined) return [humanize(name)];
  const gains = gainsIn(event);
  const receiver = gains.find(({ amount }) => !amount.startsWith("-"))?.owner ?? event.args.signer;
  const args: Readonly<Record<string, unknown>> = { asset: gains[0]?.asset, receiver, ...event.args };
  const inToken = (token: unknown) => (value: string) =>
    roundedAmountOf(value, token === ZERO_ADDRESS ? nativeTokenOn(chainId) : tokenOf(chainId, `${token}`));
  const units: Readonly<Record<string, (value: string) => string>> = {
    cos: (value) => roundedAmountOf(value, COS),
    coin: (value) => roundedAmountOf(value, nativeTokenOn(chainId)),
    token: inToken(args.token ?? emitter),
    tokenIn: inToken(args.tokenIn),
    tokenOut: inToken(args.tokenOut),
    asset: (value) => roundedAmountOf(value, assetUnit(Number(args.asset))),
    items: (value) => itemsText(BigInt(value), args.id ?? args.itemId),
    time: (value) => momentText(Number(value)),
    chain: (value) => chainName(Number(value)),
    percent: (value) => percentText(Number(value)),
  };
  const contracts = Object.entries(readyNetwork()?.onchain?.contracts ?? {});
  const parts = Array.from(sentence.matchAll(/\{(([^_}]+)_?(\w*))\}/g), ([, placeholder = "", arg = "", unit = ""]) => {
    const value = `${args[arg] ?? "?"}`;
    if (unit === "name") return [placeholder, formatName(value)] as const;
    if (/^\d+$/.test(value) && unit !== "") return [placeholder, units[unit]?.(value)] as const;
    if (value === ZERO_ADDRESS) return [placeholder, t("the zero address")] as const;
    if (!/^0x[0-9a-f]{40}$/.test(value)) return [placeholder, shortHex(value)] as const;
    return [placeholder, who(value, contracts.find(([, address]) => isSameAddress(address, value))?.[0])] as const;
  });
  return rich<Part | string | undefined>(sentence, Object.fromEntries(parts));
}
