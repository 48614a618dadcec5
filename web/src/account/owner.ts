import { nobleSignatures } from "../../../sdk/keys/nobleSignatures";
import { keyOfWords, wordsOfPasskey } from "../../../sdk/keys/recoveryWords";
import { ServerError } from "../../../sdk/site/server";
import { chatName, keepChatNote } from "./chatAccount";
import { shortHex } from "../ui/text";
import { askPasskey, type PasskeySecret } from "./passkey";
import { ProtectedStore } from "./protectedStore";
import { forget, remember, type Remembered } from "./remembered";
import { requireStorage } from "./requireStorage";
import { t } from "../ui/language";

/** How long after signing in with a passkey its key can be used once without another prompt. */
const FRESH_MS = 30_000;

export const store = new ProtectedStore();

/** Recovery phrases that were just derived from a passkey, keyed by address. */
const fresh = new Map<string, string>();

const nameOfWords = (address: string): string => `recovery-words:${address}`;

export async function signInByPasskey({ passkey, prfOutput, isChosen, rename }: PasskeySecret): Promise<void> {
  const words = await wordsOfPasskey(prfOutput);
  const address = await addressOf(words);
  // Ask before renaming the passkey, because its name may be the only record of the account that the user expects.
  if (isChosen) await (await import("./UnusedAccount")).confirmIfUnused(address, "passkey");
  rename(t("Player {address}", { address: shortHex(address) }));
  fresh.set(address, words);
  setTimeout(() => fresh.delete(address), FRESH_MS);
  remember({ address, passkey });
}

/** Like `signInByWords`, for a phrase that the user entered. It warns first if the account has never been used. */
export async function restoreByWords(words: string): Promise<void> {
  await (await import("./UnusedAccount")).confirmIfUnused(await addressOf(words), "phrase");
  await signInByWords(words);
}

/** Signs in with a recovery phrase and stores it in this browser. Throws `BAD_WORDS` if the phrase is invalid. */
export async function signInByWords(words: string): Promise<void> {
  requireStorage();
  const address = await addressOf(words);
  // Request persistent storage so that the browser does not evict the phrase. It may prompt, so do not await it.
  void navigator.storage?.persist?.();
  await store.put(nameOfWords(address), words);
  remember({ address });
}

/**
 * Removes an account from this browser. Its funds are not affected, and the passkey or recovery phrase restores access.
 */
export async function signOut(address: string): Promise<void> {
  forget();
  fresh.delete(address);
  keepChatNote(address, null);
  await Promise.all([nameOfWords(address), chatName(address)].map((name) => store.remove(name)));
}

/**
 * Returns functions that get an account's recovery phrase (`words`) and private key (`unlock`). Both may prompt for the
 * passkey, and both throw `KEY_MISMATCH` if the phrase is missing or belongs to another address.
 */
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
