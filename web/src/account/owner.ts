import { nobleSignatures } from "../../../sdk/keys/nobleSignatures";
import { keyOfWords, wordsOfEntropy, wordsOfPasskey } from "../../../sdk/keys/recoveryWords";
import type { KeyStore, Owner } from "../play/guest";
import { askPasskey, createPasskey, type PasskeySecret } from "./passkey";

const REMEMBERED = "player";
const WORDS = "recovery-words";

/** The source of a player's key: a passkey, or this browser alone. */
type Remembered =
  | { readonly kind: "passkey"; readonly address: string; readonly credential: string }
  | { readonly kind: "browser"; readonly address: string };

/** An owner with twelve recovery words. */
export interface PagePlayer extends Owner {
  readonly kind: Remembered["kind"];
  /** Returns the recovery words; may prompt for the passkey. */
  words(): Promise<string>;
}

/** Thrown if a key is not the owner of the player's coins. */
export class OtherKeyError extends Error {}

/** Returns the player that this browser remembers; undefined if there is none. */
export function rememberedPlayer(store: KeyStore): PagePlayer | undefined {
  const text = localStorage.getItem(REMEMBERED);
  return text === null ? undefined : playerOf(JSON.parse(text) as Remembered, store);
}

/** Creates a player with a new passkey; undefined if this device's passkeys have no PRF to derive a key from. */
export async function newPasskeyPlayer(store: KeyStore): Promise<PagePlayer | undefined> {
  return remember(await createPasskey(), store);
}

/**
 * Returns the player of an existing passkey, made on this or another device. Throws OtherKeyError if the passkey has no
 * PRF.
 */
export async function knownPasskeyPlayer(store: KeyStore): Promise<PagePlayer> {
  const found = await remember(await askPasskey(), store);
  if (found === undefined) throw new OtherKeyError();
  return found;
}

/** Creates a player whose key only this browser has. */
export async function newBrowserPlayer(store: KeyStore): Promise<PagePlayer> {
  return playerOfWords(wordsOfEntropy(crypto.getRandomValues(new Uint8Array(16))), store);
}

/** Returns the player of recovery words, and stores the words in this browser. Throws BAD_WORDS. */
export async function playerOfWords(words: string, store: KeyStore): Promise<PagePlayer> {
  const address = await addressOf(words);
  // Persistent storage: otherwise a browser short of space may delete the only key. Some browsers prompt; no need to
  // wait.
  void navigator.storage?.persist?.();
  await store.put(WORDS, words);
  return save({ kind: "browser", address }, store);
}

/** Removes the player from this browser. The coins stay, and the passkey or the recovery words give access again. */
export async function forgetPlayer(store: KeyStore): Promise<void> {
  localStorage.removeItem(REMEMBERED);
  await store.remove(WORDS);
}

async function remember(secret: PasskeySecret | undefined, store: KeyStore): Promise<PagePlayer | undefined> {
  if (secret === undefined) return undefined;
  const words = await wordsOfPasskey(secret.prfOutput);
  return save({ kind: "passkey", address: await addressOf(words), credential: secret.credential }, store, words);
}

function save(remembered: Remembered, store: KeyStore, words?: string): PagePlayer {
  localStorage.setItem(REMEMBERED, JSON.stringify(remembered));
  return playerOf(remembered, store, words);
}

/** @param given Words that the passkey has just returned, so that their first use needs no second prompt. */
function playerOf(remembered: Remembered, store: KeyStore, given?: string): PagePlayer {
  let fresh = given;
  const words = async (): Promise<string> => {
    const first = fresh;
    fresh = undefined;
    if (first !== undefined) return first;
    const found = remembered.kind === "passkey" ? await wordsBy(remembered.credential) : await store.get(WORDS);
    if (found === undefined || (await addressOf(found)) !== remembered.address) throw new OtherKeyError();
    return found;
  };
  const { kind, address } = remembered;
  return { kind, address, words, unlock: async () => keyOfWords(await words()) };
}

async function wordsBy(credential: string): Promise<string | undefined> {
  const secret = await askPasskey(credential);
  return secret && wordsOfPasskey(secret.prfOutput);
}

async function addressOf(words: string): Promise<string> {
  return nobleSignatures.keyOf(await keyOfWords(words)).address;
}
