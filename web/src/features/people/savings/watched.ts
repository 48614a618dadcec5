import type { Saver } from "../../../../../protocol/apps/people/savingsApi";
import { ask } from "../../../../../sdk/site/server";
import { readyNetwork, server } from "../../../chain/networkState";

/** Each one takes a topic of the page's socket. */
export const MAX_WATCHED = 8;
/** Note of a Safe that the account wants no warnings of. */
export const IGNORED = null;

type Note = readonly number[] | typeof IGNORED;

const keyOf = (account: string): string => `savings ${readyNetwork()?.id} ${account.toLowerCase()}`;

/** Returns the Safes that an account has accepted in this browser, in lowercase, each with the plans that it has found right. */
export const notesOf = (account: string): Readonly<Record<string, Note>> =>
  JSON.parse(localStorage.getItem(keyOf(account)) ?? "{}") as Record<string, Note>;

export const note = (account: string, safe: string, known: Note): void =>
  localStorage.setItem(keyOf(account), JSON.stringify({ ...notesOf(account), [safe.toLowerCase()]: known }));

export const saverOf = (account: string): Promise<Saver> => ask(server, `/api/savers/${account.toLowerCase()}`);

/** Returns the Safes that an account has accepted, here or by a transaction. Being named an owner is not enough. */
export async function watchedBy(account: string): Promise<readonly string[]> {
  const onChain = await saverOf(account)
    .then(({ accepted }) => accepted.filter((safe) => /^0x[0-9a-f]{40}$/.test(safe)))
    .catch(() => []);
  const notes = notesOf(account);
  const all = [...new Set([...Object.keys(notes), ...onChain])];
  return all.filter((safe) => notes[safe] !== IGNORED).slice(0, MAX_WATCHED);
}
