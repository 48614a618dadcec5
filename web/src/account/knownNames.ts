import { signal } from "@preact/signals";
import { botLevelOf, type BotLevel } from "../../../protocol/api/bots";
import { generatedName } from "../../../protocol/api/generatedName";
import { readyNetwork, server } from "../chain/networkState";
import { i18n, t } from "../ui/language";
import { shortHex } from "../ui/text";
import { currentNameService, formatName } from "../chain/deployedApps";

/** Maximum number of accounts in one request to the indexer. */
const BATCH = 100;
/** How long to collect name lookups from different components, so that they share one request. */
const GATHER_MS = 30;
/** How long a cached name stays fresh. After that, it is fetched again the next time it is shown. */
const FRESH_MS = 120_000;

const known = signal<ReadonlyMap<string, string | undefined>>(new Map());
const askedAt = new Map<string, number>();
const wanted: string[] = [];

async function askWanted(): Promise<void> {
  while (wanted.length > 0) {
    const accounts = wanted.splice(0, BATCH);
    // If the request fails, keep showing what was shown before.
    const names = await currentNameService()
      ?.namesOf(server, accounts)
      .catch(() => undefined);
    const changed = accounts.filter((account) => names && names[account] !== known.peek().get(account));
    if (changed.length > 0) {
      known.value = new Map([...known.peek(), ...changed.map((account) => [account, names?.[account]] as const)]);
    }
  }
}

/** Returns the name of the bots of one level. No person can have it, because registered names contain no spaces. */
export const botName = (level: BotLevel): string =>
  ({ easy: t("Easy bot"), medium: t("Medium bot"), hard: t("Hard bot") })[level];

/**
 * Returns an account's display name, such as `@ada`, as reported by the indexer and not verified. A component that
 * calls this re-renders when the name has loaded. One of the site's bots is always named as a bot.
 */
export function knownName(address: string): string | undefined {
  const account = address.toLowerCase();
  const now = performance.now();
  const level = botLevelOf(readyNetwork(), account);
  if (level !== undefined) return botName(level);
  if (currentNameService() && /^0x\w{40}$/.test(account) && now > (askedAt.get(account) ?? -Infinity) + FRESH_MS) {
    askedAt.set(account, now);
    if (wanted.push(account) === 1) setTimeout(askWanted, GATHER_MS);
  }
  const name = known.value.get(account);
  return name && formatName(name);
}

/** Returns a player's registered name, or else the name that is generated from their address. */
export const playerName = (address: string): string => knownName(address) ?? generatedName(address, i18n.locale);

/**
 * Returns an account's registered name, or else its shortened address. Use it instead of `playerName` for an account
 * that receives funds or has authority, such as a validator, because anyone can copy a generated name.
 */
export const accountText = (address: string): string => knownName(address) ?? shortHex(address);

/**
 * Caches an account's name as read from the chain, so that it is shown before the indexer catches up.
 * @param name The name in ENS form, or an empty string if the account has none.
 */
export function noteName(address: string, name: string): void {
  askedAt.set(address.toLowerCase(), performance.now());
  known.value = new Map(known.peek()).set(address.toLowerCase(), name || undefined);
}
