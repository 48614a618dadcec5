const PROBE = "storage-probe";

let isBlocked = false;

/** Returns true if the browser does not let this site store data, so that nothing survives a reload. */
export const isStorageBlocked = (): boolean => isBlocked;

function memoryStorage() {
  const items = new Map<string, string>();
  return {
    get length() {
      return items.size;
    },
    key: (index: number) => [...items.keys()][index] ?? null,
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
    removeItem: (key: string) => void items.delete(key),
    clear: () => items.clear(),
  };
}

/**
 * Replaces `localStorage` and `sessionStorage` with memory if they do not work, so that no other code has to check.
 * Browsers that block cookies throw when the property is read, some in-app browsers set it to null, and others throw on
 * every write. Call this before anything uses them.
 */
export function ensureStorage(): void {
  for (const name of ["localStorage", "sessionStorage"] as const) {
    try {
      const storage: ReturnType<typeof memoryStorage> = Reflect.get(globalThis, name);
      storage.setItem(PROBE, "");
      storage.removeItem(PROBE);
    } catch {
      Object.defineProperty(globalThis, name, { value: memoryStorage() });
      isBlocked ||= name === "localStorage";
    }
  }
}
