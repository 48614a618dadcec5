import type { Application } from "./application";
import { COVER_APP } from "./apps/cover";
import { DISTRIBUTION_APP } from "./apps/distribution";
import { EAS_APP } from "./apps/eas";
import { ECHO_APP } from "./apps/echo";
import { GOVERNANCE_APP } from "./apps/governance";
import { ITEMS_APP } from "./apps/items";
import { MINING_APP } from "./apps/mining";
import { PEOPLE_APP } from "./apps/people";
import { POLLS_APP } from "./apps/polls";
import { SWAP_APP } from "./apps/swap";
import { WORLD_APP } from "./apps/world";
import type { EnvironmentReader } from "./parameters/environment";
import type { Report } from "./parameters/problems";

/** The optional applications, in creation order. Their contracts are created after the core's. */
const LIST = [
  ITEMS_APP,
  WORLD_APP,
  COVER_APP,
  PEOPLE_APP,
  POLLS_APP,
  GOVERNANCE_APP,
  MINING_APP,
  DISTRIBUTION_APP,
  SWAP_APP,
  EAS_APP,
  ECHO_APP,
] as const;

/** The exact type of any application in the list. */
export type ListedApplication = (typeof LIST)[number];
export type ApplicationName = ListedApplication["name"];
export type ExternalName = Extract<ListedApplication, { readonly external: object }>["external"]["name"];

/** The applications that a deployment includes, each with its parameters. */
export type AppParameters = { readonly [App in ListedApplication as App["name"]]?: ReturnType<App["read"]> };

export const APPLICATIONS: readonly (Application & { readonly name: ApplicationName })[] = LIST;

const KEY = "APPS";

/** The settings that choose and configure the applications. */
export const APPLICATION_KEYS: readonly string[] = [KEY, ...APPLICATIONS.flatMap(({ keys }) => keys)];

interface ChainKind {
  readonly isHome: boolean;
  readonly isLive: boolean;
  /** Whether this is BSC's mainnet. */
  readonly isMainnet?: boolean;
}

/**
 * Reads `APPS` and the settings of the applications that it names. `APPS` is a comma-separated list of names, `none`,
 * or `all`, which means every application that can run on this chain with the given settings. The default is `none` on
 * BSC's mainnet and on a live remote chain, and `all` elsewhere.
 *
 * Reports an unknown name, and an application that lacks the home chain or a required setting.
 */
export function readApplications(read: EnvironmentReader, { isHome, isLive, isMainnet }: ChainKind): AppParameters {
  const listed = read.list(KEY).join(",").toLowerCase();
  const choice = listed || (isMainnet || (isLive && !isHome) ? "none" : "all");
  const named = choice === "all" ? undefined : parseNames(choice, read.report);
  validateApplications(named ?? [], isHome, read.report);
  const entries = APPLICATIONS.filter((app) => canRun(app, isHome)).flatMap((app) => {
    const key = app.requiredKey?.(isHome);
    const isConfigured = key === undefined || read.optional(key) !== undefined;
    const isChosen = named?.includes(app.name) ?? isConfigured;
    if (key !== undefined && isChosen && !isConfigured) {
      read.report(key, `is required by the ${app.name} application. Set it, or remove ${app.name} from ${KEY}.`, [key]);
      return [];
    }
    if (key !== undefined && !isChosen && isConfigured) {
      const message = `is set, but ${KEY} does not include ${app.name}. Add ${app.name}, or remove this value.`;
      read.report(key, message, [KEY]);
    }
    return isChosen ? [[app.name, (isLive ? undefined : app.local) ?? app.read(read, isHome)] as const] : [];
  });
  return Object.fromEntries(entries);
}

/** Reports each of the named applications that cannot run on this chain. */
export function validateApplications(names: readonly string[], isHome: boolean, report: Report): void {
  for (const app of APPLICATIONS) {
    if (names.includes(app.name) && !canRun(app, isHome)) {
      report(KEY, `${app.name} needs the home chain's contracts, but this is a remote chain. Remove it.`);
    }
  }
}

function canRun(app: Application, isHome: boolean): boolean {
  return isHome || app.supportsRemoteChains === true;
}

function parseNames(list: string, report: Report): readonly string[] {
  const known: readonly string[] = APPLICATIONS.map(({ name }) => name);
  const names = list === "none" ? [] : list.split(",");
  for (const unknown of names.filter((name) => !known.includes(name))) {
    report(KEY, `"${unknown}" is not an application. Use all, none, or a list of: ${known.join(", ")}.`);
  }
  return names;
}
