import { signal } from "@preact/signals";
import { remembered } from "./remembered";

/* All that the first page has of chat. */

/** Name under which this browser keeps an account's chat key, and in `localStorage` what it has read. */
export const chatName = (address: string): string => `chat:${address}`;

const revision = signal(0);
addEventListener("storage", () => revision.value++);

/** Returns the note about what the account has read; null unless it has turned chat on in this browser. */
export const chatNote = (): string | null =>
  revision.value >= 0 && remembered.value ? localStorage.getItem(chatName(remembered.value.address)) : null;

export function keepChatNote(address: string, note: string | null): void {
  if (note === null) localStorage.removeItem(chatName(address));
  else localStorage.setItem(chatName(address), note);
  revision.value++;
}
