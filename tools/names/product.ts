import type { DeclaredName, Names } from "./publicName";
import { commandNames, scriptNames } from "./readers/commands";
import { contractErrorNames, sdkErrorNames, serverErrorNames } from "./readers/errors";
import { indexerRouteNames } from "./readers/indexerRoutes";
import { alertNames, metricNames } from "./readers/monitoring";
import { sdkNames } from "./readers/sdk";
import { serverRouteNames } from "./readers/serverRoutes";
import { networkSettingNames, settingNames } from "./readers/settings";
import { taskNames } from "./readers/tasks";
import { variableNames } from "./readers/variables";
import { Sources } from "./sources";

type Reader = () => readonly DeclaredName[];

/**
 * Runs the reader of each kind of name. If a name is declared twice, the first declaration counts.
 *
 * @throws If a reader fails or finds nothing, because an empty list would guard nothing once it was recorded.
 */
export function readKinds(readers: Readonly<Record<string, Reader>>): Names<DeclaredName> {
  const kinds = new Map<string, ReadonlyMap<string, DeclaredName>>();
  for (const [kind, read] of Object.entries(readers)) {
    try {
      const names = read();
      if (names.length === 0) throw new Error("None was found.");
      kinds.set(kind, new Map(names.toReversed().map((name) => [name.text, name])));
    } catch (cause) {
      const remedy = "If their declarations have moved, update their reader in tools/names/readers.";
      throw new Error(`Cannot read the product's ${kind}. ${remedy}\n${(cause as Error).message}`, { cause });
    }
  }
  return kinds;
}

/** Reads the names that the product declares. No document has any influence on which names exist. */
export function readProduct(): Names<DeclaredName> {
  const sources = new Sources();
  return readKinds({
    tasks: taskNames,
    "npm scripts": scriptNames,
    commands: commandNames,
    settings: settingNames,
    "network settings": networkSettingNames,
    "environment variables": () => variableNames(sources),
    "SDK exports": () => sdkNames(sources),
    routes: () => [...indexerRouteNames(), ...serverRouteNames(sources)],
    metrics: metricNames,
    alerts: alertNames,
    "SDK errors": () => sdkErrorNames(sources),
    "server errors": () => serverErrorNames(sources),
    "contract errors": contractErrorNames,
  });
}
