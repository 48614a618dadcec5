import { SdkError } from "../errors";
import type { StateStore } from "./stateStore";

/** An event listener of any kind. The browser's own types are stricter. */
type Listener = ((event: never) => void) | null;

/**
 * The subset of IndexedDB that is used here. It is declared locally because this repository compiles with the Node.js
 * types, which do not include it.
 */
interface Request<Result> {
  readonly result: Result;
  readonly error: unknown;
  onsuccess: Listener;
  onerror: Listener;
}

interface OpenRequest extends Request<Database> {
  onupgradeneeded: Listener;
}

interface Transaction {
  readonly error: unknown;
  oncomplete: Listener;
  onabort: Listener;
  objectStore(name: string): {
    get(key: string): Request<unknown>;
    getAllKeys(): Request<readonly unknown[]>;
    put(value: string, key: string): Request<unknown>;
  };
}

interface Database {
  createObjectStore(name: string): unknown;
  transaction(name: string, mode: "readonly" | "readwrite", options?: { readonly durability: "strict" }): Transaction;
  close(): void;
}

export interface IndexedDb {
  open(name: string, version: number): OpenRequest;
}

/** The part of the Web Locks API that is used here. */
export interface WebLocks {
  request(
    name: string,
    options: { readonly ifAvailable: true },
    held: (lock: object | null) => Promise<void>,
  ): Promise<unknown>;
}

const RECORDS = "channels";

/**
 * A `StateStore` for browsers, backed by an IndexedDB database of the page's origin. Writes use strict durability, so
 * saved records survive a crash of the machine.
 * It calls IndexedDB directly, because the usual wrappers do not let the caller supply the database factory.
 */
export class IndexedDbStore implements StateStore {
  private constructor(
    private readonly database: Database,
    private readonly release: () => Promise<void>,
  ) {}

  /**
   * Opens or creates a store, and locks it against use by other tabs.
   *
   * @param name The name of the database and of its Web Lock.
   * @throws `STORE_LOCKED` if the store is already open, because two tabs with one key could sign conflicting states.
   *   Throws `DATA_TOO_NEW` if a newer SDK has upgraded the database.
   * @example
   * ```ts
   * const store = await IndexedDbStore.open(indexedDB, navigator.locks, "cos-channels");
   * ```
   */
  static async open(factory: IndexedDb, locks: WebLocks, name: string): Promise<IndexedDbStore> {
    const release = await holdLock(locks, name);
    try {
      const opening = factory.open(name, 1);
      opening.onupgradeneeded = () => void opening.result.createObjectStore(RECORDS);
      return new IndexedDbStore(await resultOf(opening), release);
    } catch (error) {
      await release();
      if ((error as Error | null)?.name === "VersionError") throw new SdkError("DATA_TOO_NEW", { cause: error });
      throw error;
    }
  }

  /**
   * Returns a channel's record, or `undefined` if none is stored.
   *
   * @throws `STORE_CORRUPT` if the stored value is not a string.
   */
  async load(channelId: string): Promise<string | undefined> {
    const found = await resultOf(this.database.transaction(RECORDS, "readonly").objectStore(RECORDS).get(channelId));
    if (found !== undefined && typeof found !== "string") {
      throw new SdkError("STORE_CORRUPT", { context: { channelId } });
    }
    return found;
  }

  /** Replaces a channel's record, and resolves once the database transaction has been committed. */
  save(channelId: string, record: string): Promise<void> {
    const transaction = this.database.transaction(RECORDS, "readwrite", { durability: "strict" });
    transaction.objectStore(RECORDS).put(record, channelId);
    return new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve();
      transaction.onabort = () => reject(transaction.error as Error);
    });
  }

  /** Returns the IDs of all channels that have a record. */
  async channels(): Promise<readonly string[]> {
    const keys = await resultOf(this.database.transaction(RECORDS, "readonly").objectStore(RECORDS).getAllKeys());
    return keys.map(String);
  }

  /** Closes the database, which lets pending writes finish. Resolves when another tab can open the store. */
  async close(): Promise<void> {
    this.database.close();
    await this.release();
  }
}

function resultOf<Result>(request: Request<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error as Error);
  });
}

/** Acquires a Web Lock, and returns a function that releases it. Closing the tab also releases the lock. */
function holdLock(locks: WebLocks, name: string): Promise<() => Promise<void>> {
  return new Promise((resolve, reject) => {
    const request: Promise<unknown> = locks.request(name, { ifAvailable: true }, (lock) => {
      if (lock === null) return Promise.reject(new SdkError("STORE_LOCKED", { context: { name } }));
      return new Promise((release) => {
        resolve(async () => {
          release();
          await request;
        });
      });
    });
    request.catch(reject);
  });
}
