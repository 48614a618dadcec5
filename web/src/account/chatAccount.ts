import { signal } from "@preact/signals";
import { remembered } from "./remembered";

/* The only chat code that is included in the web app's initial page load. */

/**
 * Returns the storage key for an account's chat data in this browser. It is used both for the chat key and for the read
 * state in `localStorage`.
 */
export const chatName = (address: string): string => `chat:${address}`;

const revision = signal(0);
addEventListener("storage", () => revision.value++);

/**
 * Returns the signed-in account's stored chat read state, or null if the account has not enabled chat in this browser.
 */
export const chatNote = (): string | null =>
  revision.value >= 0 && remembered.value ? localStorage.getItem(chatName(remembered.value.address)) : null;

export function keepChatNote(address: string, note: string | null): void {
  if (note === null) localStorage.removeItem(chatName(address));
  else localStorage.setItem(chatName(address), note);
  revision.value++;
}
