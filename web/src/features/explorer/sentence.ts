import type { IndexedEvent } from "../../../../protocol/api/indexerApi";
import { readyNetwork } from "../../chain/networkState";
import { rich, t } from "../../ui/language";
import { isSameAddress, momentText, percentText, shortHex } from "../../ui/text";
import { COS, amountOf, assetOf, chainName, nativeTokenOn, listedToken, humanize } from "./format";
import { SENTENCES } from "./sentences";
import { formatName } from "../../chain/deployedApps";
import { loadExtensions } from "./extensions";

/** Lists what the network's applications add to the explorer. */
export const explorerExtensions = loadExtensions((app) => app.explorer?.());

const NOBODY = `0x${"0".repeat(40)}`;

/** Change of a balance by a transaction of layer 2. */
interface Gain {
  readonly owner: string;
  readonly asset: number;
  readonly amount: string;
}

const gainsIn = ({ args }: IndexedEvent): readonly Gain[] => (Array.isArray(args.gains) ? (args.gains as Gain[]) : []);

/** Formats what a transaction of layer 2 did to an owner's balances. */
export const gainsOf = (event: IndexedEvent, owner: string): string =>
  gainsIn(event)
    .filter((gain) => isSameAddress(gain.owner, owner))
    .map(({ amount, asset }) => `${amount.startsWith("-") ? "" : "+"}${assetOf(amount, asset)}`)
    .join(" ");

/**
 * Tells an event in one sentence.
 * @param who Shows an address, with its name if it is one of the site's contracts.
 * @param tokenOf Finds tokens that the site does not list.
 */
export function sentenceOf<Part>(
  event: IndexedEvent,
  who: (address: string, contract?: string) => Part,
  tokenOf: typeof listedToken = listedToken,
): readonly (Part | string | undefined)[] {
  const { chainId, contract, name, emitter } = event;
  const tables = [SENTENCES, ...explorerExtensions().map(({ sentences }) => sentences)];
  const [sentence] = [`${contract}.${name}`, name].flatMap((key) =>
    tables.flatMap((table) => (Object.hasOwn(table, key) ? [table[key]] : [])),
  );
  const { result = "Applied" } = event.args;
  if (result !== "Applied")
    return [t("A transaction had no effect: {name}, {result}", { name: humanize(name), result })];
  if (sentence === undefined) return [humanize(name)];
  const gains = gainsIn(event);
  const receiver = gains.find(({ amount }) => !amount.startsWith("-"))?.owner ?? event.args.signer;
  const args: Readonly<Record<string, unknown>> = { asset: gains[0]?.asset, receiver, ...event.args };
  const inToken = (token: unknown) => (value: string) =>
    amountOf(value, token === NOBODY ? nativeTokenOn(chainId) : tokenOf(chainId, `${token}`));
  const units: Readonly<Record<string, (value: string) => string>> = {
    cos: (value) => amountOf(value, COS),
    coin: (value) => amountOf(value, nativeTokenOn(chainId)),
    token: inToken(args.token ?? emitter),
    tokenIn: inToken(args.tokenIn),
    tokenOut: inToken(args.tokenOut),
    asset: (value) => assetOf(value, Number(args.asset)),
    time: (value) => momentText(Number(value)),
    chain: (value) => chainName(Number(value)),
    percent: (value) => percentText(Number(value)),
  };
  const contracts = Object.entries(readyNetwork()?.onchain?.contracts ?? {});
  const parts = Array.from(sentence.matchAll(/\{(([^_}]+)_?(\w*))\}/g), ([, placeholder = "", arg = "", unit = ""]) => {
    const value = `${args[arg] ?? "?"}`;
    if (unit === "name") return [placeholder, formatName(value)] as const;
    if (/^\d+$/.test(value) && unit !== "") return [placeholder, units[unit]?.(value)] as const;
    if (value === NOBODY) return [placeholder, t("nobody")] as const;
    if (!/^0x[0-9a-f]{40}$/.test(value)) return [placeholder, shortHex(value)] as const;
    return [placeholder, who(value, contracts.find(([, address]) => isSameAddress(address, value))?.[0])] as const;
  });
  return rich<Part | string | undefined>(sentence, Object.fromEntries(parts));
}
