import { createStore, delMany, get, set, update, type UseStore } from "idb-keyval";
import type { KeyStore } from "../../../sdk/site/playerAccount";
import { noStorage } from "./requireStorage";
import { requireKnown } from "../ui/storedJson";

const WRAPPING_KEY = "wrapping-key";

/** Returns the name of the list of undecryptable values that were replaced under a name. */
const copiesOf = (name: string): string => `unreadable:${name}`;

interface Sealed {
  readonly iv: Uint8Array<ArrayBuffer>;
  readonly data: ArrayBuffer;
}

/**
 * Stores secrets in IndexedDB, encrypted with a key that scripts can use but not export. This does not protect against
 * someone who copies the browser profile, because the profile contains the key. A value that cannot be decrypted is
 * treated as missing, and is copied aside before it is replaced. Reading and writing throw `DATA_TOO_NEW` for a value
 * in a newer format, and `NO_STORAGE` if the browser denies access to IndexedDB.
 */
export class ProtectedStore implements KeyStore {
  /**
   * An in-memory encryption key, used if the browser cannot store one, as in some private windows. Stored values then
   * become unreadable when the page is closed.
   */
  private unsavedKey: CryptoKey | undefined;
  private readonly database = createStore("cos-gamenet", "secrets");
  private readonly store: UseStore = async (mode, use) => {
    try {
      return await this.database(mode, use);
    } catch (cause) {
      throw noStorage(cause);
    }
  };

  async get(name: string): Promise<string | undefined> {
    const sealed = await this.sealed(name);
    return sealed && this.decrypt(sealed);
  }

  async put(name: string, value: string): Promise<void> {
    const iv = crypto.getRandomValues(new Uint8Array(12));
    const text = new TextEncoder().encode(value);
    const data = await crypto.subtle.encrypt({ name: "AES-GCM", iv }, await this.key(), text);
    const old = await this.sealed(name);
    // Without a stored key, every visit leaves values that nothing can ever decrypt.
    if (old !== undefined && this.unsavedKey === undefined && (await this.decrypt(old)) === undefined) {
      await update<Sealed[]>(copiesOf(name), (all = []) => [...all, old], this.store);
    }
    await set(name, { iv, data } satisfies Sealed, this.store);
  }

  async remove(name: string): Promise<void> {
    await delMany([name, copiesOf(name)], this.store);
  }

  private async sealed(name: string): Promise<Sealed | undefined> {
    return requireKnown(await get<Sealed>(name, this.store));
  }

  private async decrypt({ iv, data }: Sealed): Promise<string | undefined> {
    const key = await this.key();
    try {
      return new TextDecoder().decode(await crypto.subtle.decrypt({ name: "AES-GCM", iv }, key, data));
    } catch {
      return undefined;
    }
  }

  private async key(): Promise<CryptoKey> {
    const known = this.unsavedKey ?? (await get<CryptoKey>(WRAPPING_KEY, this.store));
    if (known !== undefined) return known;
    const made = await crypto.subtle.generateKey({ name: "AES-GCM", length: 256 }, false, ["encrypt", "decrypt"]);
    // Another tab may have created a key in the meantime. The first key stored is kept.
    try {
      await update<CryptoKey>(WRAPPING_KEY, (first) => first ?? made, this.store);
    } catch {
      this.unsavedKey = made;
      return this.unsavedKey;
    }
    return (await get<CryptoKey>(WRAPPING_KEY, this.store)) ?? made;
  }
}
