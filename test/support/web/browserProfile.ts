import { createRequire } from "node:module";
import { join } from "node:path";
import { compileFunction } from "node:vm";
import { buildSync } from "esbuild";
import { IDBFactory } from "fake-indexeddb";
import { entries, setMany, type createStore, type UseStore } from "idb-keyval";

const SOURCES = join(__dirname, "../../../web/src");
const load = createRequire(__filename);
const bundles = new Map<string, string>();

/** Bundles modules of the web app. Only `idb-keyval` is included from the packages, because it uses browser globals. */
function bundleOf(modules: readonly string[]): string {
  const contents = modules.map((path) => `export * from "./${path}";`).join("\n");
  const known = bundles.get(contents);
  if (known !== undefined) return known;
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: SOURCES },
    bundle: true,
    write: false,
    format: "cjs",
    packages: "external",
    alias: { "idb-keyval": load.resolve("idb-keyval") },
    loader: { ".css": "empty", ".svg": "empty" },
    logLevel: "silent",
  });
  const text = outputFiles.map((file) => file.text).join("");
  bundles.set(contents, text);
  return text;
}

const storageOver = (items: Map<string, string>) => ({
  getItem: (name: string): string | null => items.get(name) ?? null,
  setItem: (name: string, value: string): void => void items.set(name, value),
  removeItem: (name: string): void => void items.delete(name),
});

/** A browser's storage, on which modules of the web app run in Node.js without changing any global. */
export class BrowserProfile {
  readonly items = new Map<string, string>();
  readonly localStorage = storageOver(this.items);
  readonly indexedDB = new IDBFactory();

  /**
   * Loads new instances of modules, as a new tab does, and returns their exports.
   * @param modules Paths relative to `web/src`.
   * @param more Further globals, or replacements.
   */
  open<Exports>(modules: readonly string[], more: Readonly<Record<string, unknown>> = {}): Exports {
    const module = { exports: {} };
    const globals = {
      module,
      require: load,
      localStorage: this.localStorage,
      indexedDB: this.indexedDB,
      location: new URL("https://site.example"),
      navigator: {},
      addEventListener: () => undefined,
      ...more,
    };
    compileFunction(bundleOf(modules), Object.keys(globals))(...Object.values(globals));
    return module.exports as Exports;
  }

  /** Returns the content of an object store in IndexedDB. */
  async read(database: string, store: string): Promise<Record<string, unknown>> {
    return Object.fromEntries(await entries<string, unknown>(this.storeOf(database, store)));
  }

  write(database: string, store: string, values: Readonly<Record<string, unknown>>): Promise<void> {
    return setMany(Object.entries(values), this.storeOf(database, store));
  }

  private storeOf(database: string, store: string): UseStore {
    return this.open<{ createStore: typeof createStore }>(["../../node_modules/idb-keyval"]).createStore(
      database,
      store,
    );
  }
}
