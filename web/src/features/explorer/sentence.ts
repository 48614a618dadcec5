import { partsOfId } from "../../../../protocol/api/indexedMessage";
import type { IndexedEvent } from "../../../../protocol/api/indexerApi";
import type { RESULT } from "../../../../protocol/layer2/transition/result";
import { readyNetwork } from "../../chain/networkState";
import { rich, t, untranslated } from "../../ui/language";
import { sizeText } from "../../ui/sizeText";
import { isSameAddress, momentText, percentText, shortHex } from "../../ui/text";
import { bondText } from "./bondText";
import { COS, assetUnit, chainName, humanize, listedToken, nativeTokenOn, roundedAmountOf } from "./format";
import { itemsText, itemListText, itemText } from "./itemsText";
import { SENTENCES, ZERO_ADDRESS, findSentence } from "./sentences";
import { formatName } from "../../chain/deployedApps";
import { loadExtensions } from "./extensions";

/** Returns the explorer extensions provided by the optional applications that are deployed on this network. */
export const explorerExtensions = loadExtensions((app) => app.explorer?.());

/** Says why layer 2 has rejected a transaction. */
const FAILURES = untranslated({
  WrongLeaf: "A transaction failed, because it named the wrong account, asset or item",
  WrongAmount: "A transaction failed, because its amount was zero or more than was available",
  Overflow: "A transaction failed, because a balance would have become too large",
  NotAuthorized: "A transaction failed, because it had no valid signature",
  TreeFull: "A transaction failed, because layer 2 had no room for it",
  WrongTerms: "A transaction failed, because its terms did not match the listing or the table",
  WrongPhase: "A transaction failed, because the game’s phase did not allow it",
  WrongTime: "A transaction failed, because it came too early or too late",
  RulesRejected: "A transaction failed, because the game’s rules rejected it",
  Malformed: "A transaction failed, because it was invalid",
  OverBudget: "A transaction failed, because it exceeded the device’s spending limit",
  GameRetired: "A transaction failed, because the game was retired",
} satisfies Record<Exclude<keyof typeof RESULT, "Applied">, string>);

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
  if (result !== "Applied") return [t(FAILURES[result as keyof typeof FAILURES] ?? FAILURES.Malformed)];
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
    total: (price) => roundedAmountOf(`${BigInt(price) * BigInt(`${args.amount}`)}`, assetUnit(Number(args.asset))),
    bond: (shares) => bondText(event, BigInt(shares)),
    items: (value) => itemsText(BigInt(value), args.id ?? args.itemId ?? args.item),
    item: itemText,
    time: (value) => momentText(Number(value)),
    chain: (value) => chainName(Number(value)),
    bytes: (value) => sizeText(Number(value)),
    percent: (value) => percentText(Number(value)),
  };
  /** The units of arguments that are not numbers. */
  const otherUnits: Readonly<Record<string, (value: string) => string>> = {
    name: formatName,
    itemList: (amounts) => itemListText(amounts.split(","), `${args.ids}`.split(",")),
    source: (id) => chainName(partsOfId(id).source),
    target: (id) => chainName(partsOfId(id).target),
    symbol: (token) =>
      (token === ZERO_ADDRESS ? nativeTokenOn(chainId) : listedToken(chainId, token))?.symbol ?? shortHex(token),
  };
  const contracts = Object.entries(readyNetwork()?.onchain?.contracts ?? {});
  const parts = Array.from(sentence.matchAll(/\{(([^_}]+)_?(\w*))\}/g), ([, placeholder = "", arg = "", unit = ""]) => {
    const value = `${args[arg] ?? "?"}`;
    if (unit in otherUnits) return [placeholder, otherUnits[unit]?.(value)] as const;
    if (/^\d+$/.test(value) && unit !== "") return [placeholder, units[unit]?.(value)] as const;
    if (value === ZERO_ADDRESS) return [placeholder, t("the zero address")] as const;
    if (!/^0x[0-9a-f]{40}$/.test(value)) return [placeholder, shortHex(value)] as const;
    return [placeholder, who(value, contracts.find(([, address]) => isSameAddress(address, value))?.[0])] as const;
  });
  return rich<Part | string | undefined>(sentence, Object.fromEntries(parts));
}
