import { existsSync } from "node:fs";
import { resolve } from "node:path";

const ROOT = resolve(__dirname, "../..");

/** The files and folders that list the optional applications of their layer, and may therefore import them. */
export const APPLICATION_LISTS: readonly string[] = [
  "deploy/applications.ts",
  "devnet/applications.ts",
  "protocol/allContractErrors.ts",
  "sdk/exports",
  "services/indexer/apps/apps.ts",
  "services/keeper/apps/jobs.ts",
  "tasks/applications.ts",
  "tools/bench/apps.ts",
  "tools/mutation/apps.ts",
  "web/src/app/apps.ts",
];

/**
 * Returns true if a path is covered by `APPLICATION_LISTS`. The path is relative to the repository root, and its
 * extension is optional.
 */
export const isApplicationList = (path: string): boolean =>
  APPLICATION_LISTS.some((list) => [path, `${path}.ts`].includes(list) || path.startsWith(`${list}/`));

/**
 * Returns the optional application that a path from the repository's root belongs to, or undefined for the core. An
 * application's code is in `apps/<name>` in any layer, in `sdk/<name>`, and in `web/src/features/<name>`.
 */
export function applicationOf(path: string): string | undefined {
  if (isApplicationList(path)) return undefined;
  const [, inApps] = /(?:^|\/)apps\/(\w+)/.exec(path) ?? [];
  const [, name] = /^(?:sdk|web\/src\/features)\/(\w+)\//.exec(path) ?? [];
  return inApps ?? (name && existsSync(resolve(ROOT, "web/src/features", name, "webApp.ts")) ? name : undefined);
}

/**
 * Explains why a core file may not import `target`, or returns undefined if it may. Tests may import anything.
 *
 * The formats of names and scenes belong to the core although only applications create their data, because tasks and the
 * SDK accept a name for an address, and the file server reads scenes to decide which files to store.
 */
export function applicationViolation(file: string, target: string): string | undefined {
  const app = applicationOf(target);
  if (app === undefined || applicationOf(file) !== undefined) return undefined;
  if (file.startsWith("test/") || isApplicationList(file)) return undefined;
  return `The core may not import the optional application "${app}". Reach it through this layer's list of applications.`;
}
