import type { Declaration } from "../../runtime/declaration";
import { DECLARATIONS } from "../../services/supervisor/declarations";
import { cell, code, headed, pageOf, table } from "../docs/blocks";

/** Returns a section for each program for which `blocksOf` returns anything. */
const sections = (blocksOf: (declaration: Declaration) => readonly string[]): readonly string[] =>
  DECLARATIONS.flatMap((declaration) => headed(`## ${declaration.name}`, blocksOf(declaration)));

function routeTable({ routes }: Declaration): readonly string[] {
  const rows = Object.entries(routes).map(([route, description]) => {
    const shown = route.startsWith("WS ") ? `${code(route.replace("WS", "GET"))} (WebSocket)` : code(route);
    return [shown, cell(description)];
  });
  return table(["Route", "Description"], rows);
}

/** Generates the page of the HTTP and WebSocket routes. */
export const routesPage = (): string =>
  pageOf([
    "# Routes",
    "The relayer and each process of a site serve these routes. The [specification](../specification/README.md) has " +
      "their signed messages and guarantees, and the paths that the " +
      "[web server forwards](../specification/services/web.md#forwarding). " +
      "The indexer's routes under `/api` have [their own page](indexer-api.md).",
    ...sections(routeTable),
  ]);

function storeBlocks({ store }: Declaration): readonly string[] {
  if (store === undefined) return [];
  const { description, sqlite } = store;
  return sqlite === undefined ? [description] : [description, `The default SQLite file is ${code(sqlite)}.`];
}

/** Generates the page of the data that the programs keep. */
export const storesPage = (): string =>
  pageOf([
    "# Stores",
    "The relayer and the processes of a site keep this data between two starts. Paths are relative to the data " +
      "directory. To protect the data, [make backups](../guides/operate/backup.md).",
    ...sections(storeBlocks),
  ]);

function dutyTable({ duties = {} }: Declaration): readonly string[] {
  const rows = Object.entries(duties).map(([name, { description }]) => [code(name), cell(description)]);
  return table(["Duty", "Description"], rows);
}

/** Generates the page of the duties of the programs that hold a lease. */
export const dutiesPage = (): string =>
  pageOf([
    "# Duties",
    "A process that holds a lease must be able to perform these duties. If it keeps failing at one, it " +
      "[hands over to a standby](../guides/operate/failover.md#how-failover-works). Logs and alerts name the duty that is failing.",
    ...sections(dutyTable),
  ]);
