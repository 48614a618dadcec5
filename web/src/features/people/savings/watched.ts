import type { Saver } from "../../../../../protocol/apps/people/savingsApi";
import { ask } from "../../../../../sdk/site/server";
import { readyNetwork, server } from "../../../chain/networkState";
import { parseStored } from "../../../ui/storedJson";

/**
 * Maximum number of Safes that an account can get alerts for. Each uses one subscription topic on the page's WebSocket.
 */
export const MAX_WATCHED = 8;
/** Marks a Safe for which the user has turned off alerts. */
export const IGNORED = null;

type Note = readonly number[] | typeof IGNORED;

const keyOf = (account: string): string => `savings ${readyNetwork()?.id} ${account.toLowerCase()}`;

/**
 * Returns this browser's stored alert settings for an account, keyed by lowercase Safe address. Each value is either
 * `IGNORED`, or the IDs of the scheduled transactions that the user has marked as recognized.
 */
export const notesOf = (account: string): Readonly<Record<string, Note>> =>
  parseStored(localStorage.getItem(keyOf(account)) ?? "{}");

export const note = (account: string, safe: string, known: Note): void =>
  localStorage.setItem(keyOf(account), JSON.stringify({ ...notesOf(account), [safe.toLowerCase()]: known }));

export const saverOf = (account: string): Promise<Saver> => ask(server, `/api/savers/${account.toLowerCase()}`);

/**
 * Returns the Safes that an account has accepted, either in this browser or with an on-chain transaction. Merely being
 * added as an owner does not count.
 */
export async function watchedBy(account: string): Promise<readonly string[]> {
  const onChain = await saverOf(account)
    .then(({ accepted }) => accepted.filter((safe) => /^0x[0-9a-f]{40}$/.test(safe)))
    .catch(() => []);
  const notes = notesOf(account);
  const all = [...new Set([...Object.keys(notes), ...onChain])];
  return all.filter((safe) => notes[safe] !== IGNORED).slice(0, MAX_WATCHED);
}
