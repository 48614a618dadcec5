import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, sep } from "node:path";
import { task } from "hardhat/config";
import { HardhatContext } from "hardhat/internal/context";

/*
 * Loading all task modules takes longer than most tasks run. The first command therefore writes a catalog of the tasks,
 * and later commands use it to print the help, or to load the one module that they need.
 */

interface CatalogEntry {
  readonly name: string;
  readonly description: string | undefined;
  /** Absolute path of the module that defines or overrides the task. */
  readonly module: string;
}

interface Catalog {
  readonly tasks: readonly CatalogEntry[];
  /** All files that a name or a description can come from. */
  readonly inputs: readonly string[];
  /** Hash of the list of modules and of the inputs' contents. The catalog is used only while it matches. */
  readonly hash: string;
}

const load = createRequire(__filename);

function hashOf(modules: readonly string[], inputs: readonly string[]): string {
  const hash = createHash("sha256").update(JSON.stringify(modules));
  for (const file of inputs) hash.update(`\0${file}\0`).update(existsSync(file) ? readFileSync(file) : "");
  return hash.digest("hex");
}

/** Returns the catalog, or undefined if it is missing, damaged or out of date. */
function readCatalog(file: string, modules: readonly string[]): Catalog | undefined {
  try {
    const catalog = JSON.parse(readFileSync(file, "utf8")) as Catalog;
    return catalog.hash === hashOf(modules, catalog.inputs) ? catalog : undefined;
  } catch {
    return undefined;
  }
}

/** Loads every module, and records which tasks each one defines. */
function buildCatalog(root: string, modules: readonly string[]): Catalog {
  const { tasksDSL } = HardhatContext.getHardhatContext();
  const tasks = modules.flatMap((module) => {
    const before = { ...tasksDSL.getTaskDefinitions() };
    load(module);
    return Object.values(tasksDSL.getTaskDefinitions())
      .filter((definition) => !definition.isSubtask && definition !== before[definition.name])
      .map(({ name, description }) => ({ name, description, module }));
  });
  const sources = Object.keys(load.cache).filter((file) => !file.split(sep).includes("node_modules"));
  const inputs = [...sources, join(root, "node_modules", ".package-lock.json")];
  return { tasks, inputs, hash: hashOf(modules, inputs) };
}

function writeCatalog(file: string, catalog: Catalog): void {
  // A file that was saved while this process ran may have been loaded with other contents than those in the hash.
  if (catalog.inputs.some((input) => existsSync(input) && statSync(input).mtimeMs >= performance.timeOrigin)) return;
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, JSON.stringify(catalog));
  } catch {
    // In a read-only checkout, every command loads all modules.
  }
}

/**
 * Defines the project's tasks.
 *
 * @param root The project's folder.
 * @param modules Absolute paths of the modules that define tasks.
 * @param only The only task that this process needs, or `help` to list them all. If absent, all modules are loaded.
 * @returns True if one of the modules defines `only`.
 */
export function loadTasks(root: string, modules: readonly string[], only?: string): boolean {
  if (only === undefined) {
    for (const module of modules) load(module);
    return false;
  }
  const file = join(root, "cache", "task-catalog.json");
  const cached = readCatalog(file, modules);
  const catalog = cached ?? buildCatalog(root, modules);
  if (cached === undefined) writeCatalog(file, catalog);
  for (const { name, description, module } of cached?.tasks ?? []) {
    if (only === "help") task(name, description);
    else if (only === name) load(module);
  }
  return catalog.tasks.some(({ name }) => name === only);
}
