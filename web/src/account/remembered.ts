import { signal } from "@preact/signals";

const KEY = "player";

/** A passkey's id, and the domain that it belongs to. */
export interface Passkey {
  readonly credential: string;
  readonly rpId: string;
}

/** The account that is signed in. Without a passkey and a wallet, this browser keeps its words. */
export interface Remembered {
  readonly address: string;
  readonly passkey?: Passkey;
  /** Id of the wallet that owns it. */
  readonly wallet?: string;
}

const read = (): Remembered | undefined => (JSON.parse(localStorage.getItem(KEY) ?? "null") as Remembered) ?? undefined;

/** The same in all tabs. It is apart from the code for keys, which the first page does not load. */
export const remembered = signal(read());

addEventListener("storage", ({ key }) => {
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
