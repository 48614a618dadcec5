import { signal } from "@preact/signals";
import { parseStored } from "../ui/storedJson";

const KEY = "player";
const GUEST_KEY = "guest";
const FORMER_GUESTS_KEY = "former-guests";

/** A passkey's id, and the domain that it belongs to. */
export interface Passkey {
  readonly credential: string;
  readonly rpId: string;
}

/**
 * The signed-in account as stored in this browser. If it has neither a passkey nor a wallet, the browser stores its
 * recovery phrase.
 */
export interface Remembered {
  readonly address: string;
  readonly passkey?: Passkey;
  /** ID of the wallet that holds the account's key. */
  readonly wallet?: string;
}

const read = (): Remembered | undefined =>
  parseStored<Remembered | null>(localStorage.getItem(KEY) ?? "null") ?? undefined;

/**
 * The signed-in account, synchronized across tabs. It is kept separate from the key handling code, which the initial
 * bundle does not include.
 */
export const remembered = signal(read());

const readGuest = (): string | undefined => localStorage.getItem(GUEST_KEY) ?? undefined;

/**
 * The address of this browser's guest, in lower case. A guest is not signed in, so only invitations and tables know it,
 * and every page that moves money asks for an account.
 */
export const guest = signal(readGuest());

/** Returns the address under which this browser plays, in lower case. It is the signed-in account's, or the guest's. */
export const playerAddress = (): string | undefined => remembered.value?.address.toLowerCase() ?? guest.value;

const formerGuests = (): readonly string[] => localStorage.getItem(FORMER_GUESTS_KEY)?.split(" ") ?? [];

/** Returns the addresses of all guests that this browser has had. Their games belong to whoever uses it. */
export const ownGuests = (): readonly string[] => [...formerGuests(), ...(guest.value ? [guest.value] : [])];

/** Returns the first of a table's players that is the signed-in account or, failing that, one of this browser's guests. */
export const ownAmong = (owners: readonly string[]): string | undefined =>
  [playerAddress(), ...ownGuests()].find((address) => owners.includes(address ?? ""));

addEventListener("storage", ({ key }) => {
  guest.value = readGuest();
  if (key === KEY || key === null) remembered.value = read();
});

/** Signs an account in, unless another tab has signed one in meanwhile. */
export function remember(account: Remembered): void {
  if (read() === undefined) localStorage.setItem(KEY, JSON.stringify(account));
  remembered.value = read();
}

export function forget(): void {
  localStorage.removeItem(KEY);
  remembered.value = undefined;
}

export function rememberGuest(address: string | undefined): void {
  if (guest.value !== undefined) localStorage.setItem(FORMER_GUESTS_KEY, ownGuests().join(" "));
  if (address === undefined) localStorage.removeItem(GUEST_KEY);
  else localStorage.setItem(GUEST_KEY, address);
  guest.value = address;
}
