import { nobleSignatures } from "../../../sdk/keys/nobleSignatures";
import { keyOfWords, wordsOfPasskey } from "../../../sdk/keys/recoveryWords";
import { ServerError } from "../../../sdk/site/server";
import { chatName, keepChatNote } from "./chatAccount";
import { shortHex } from "../ui/text";
import { askPasskey, type PasskeySecret } from "./passkey";
import { ProtectedStore } from "./protectedStore";
import { forget, remember, type Remembered } from "./remembered";
import { t } from "../ui/language";

/** Time after signing in for which the first use of a passkey's key needs no further prompt. */
const FRESH_MS = 30_000;

export const store = new ProtectedStore();

/** Words that a passkey has just given, by address. */
const fresh = new Map<string, string>();

const nameOfWords = (address: string): string => `recovery-words:${address}`;

export async function signInByPasskey({ passkey, prfOutput, rename }: PasskeySecret): Promise<void> {
  const words = await wordsOfPasskey(prfOutput);
  const address = await addressOf(words);
  rename(t("Player {address}", { address: shortHex(address) }));
  fresh.set(address, words);
  setTimeout(() => fresh.delete(address), FRESH_MS);
  remember({ address, passkey });
}

/** Signs in by words that the player has on paper, and keeps them in this browser. Throws BAD_WORDS. */
export async function signInByWords(words: string): Promise<void> {
  const address = await addressOf(words);
  // Otherwise a browser that is short of space may delete them. Some browsers prompt; no need to wait.
  void navigator.storage?.persist?.();
  await store.put(nameOfWords(address), words);
  remember({ address });
}

/** Removes an account from this browser. The coins stay, and the passkey or the words give access again. */
export async function signOut(address: string): Promise<void> {
  forget();
  fresh.delete(address);
  keepChatNote(address, null);
  await Promise.all([nameOfWords(address), chatName(address)].map((name) => store.remove(name)));
}

/** Returns the ways to an account's words and private key. Both may prompt for the passkey, and throw `KEY_MISMATCH`. */
export function ownWords({ address, passkey }: Remembered) {
  const find = async (): Promise<string | undefined> => {
    if (passkey === undefined) return store.get(nameOfWords(address));
    const secret = await askPasskey(passkey.rpId, passkey.credential);
    return secret && wordsOfPasskey(secret.prfOutput);
  };
  const words = async (): Promise<string> => {
    const found = fresh.get(address) ?? (await find());
    fresh.delete(address);
    if (found === undefined || (await addressOf(found)) !== address) throw new ServerError("KEY_MISMATCH");
    return found;
  };
  return { address, words, unlock: async () => keyOfWords(await words()) };
}

async function addressOf(words: string): Promise<string> {
  return nobleSignatures.keyOf(await keyOfWords(words)).address;
}
