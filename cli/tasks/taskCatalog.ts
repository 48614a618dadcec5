import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { BUILD_FOLDER } from "../../runtime/installation";
import type * as BundledTasks from "./bundledTasks";

// Loading the tasks takes longer than printing their help or compiling a small project. The command and the plugin
// therefore declare them from a catalog, which packing writes, and load their code only to run one.

/** The catalog's path below the package's build folder. */
export const CATALOG_FILE = "bin/tasks.json";
/** The path of the tasks' bundle below the package's build folder. */
export const TASKS_FILE = "bin/tasks.js";

export interface CatalogParam {
  readonly name: string;
  readonly description: string;
  readonly type: "string" | "boolean" | "int" | "float" | "inputFile";
  readonly defaultValue?: unknown;
  readonly isOptional: boolean;
  readonly isFlag: boolean;
  readonly isVariadic: boolean;
}

export interface CatalogTask {
  readonly name: string;
  readonly description: string;
  readonly options: readonly CatalogParam[];
  readonly positionals: readonly CatalogParam[];
}

export function readCatalog(): readonly CatalogTask[] {
  return JSON.parse(readFileSync(join(BUILD_FOLDER, CATALOG_FILE), "utf8")) as readonly CatalogTask[];
}

export function loadBundledTasks(): Promise<typeof BundledTasks> {
  return import(pathToFileURL(join(BUILD_FOLDER, TASKS_FILE)).href) as Promise<typeof BundledTasks>;
}
