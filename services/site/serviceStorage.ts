import { join } from "node:path";
import { demandOf, type Demand } from "../../relayer/app/doctor/connectionFindings";
import { database, type DataItem } from "../../runtime/backup/dataItems";
import { databaseMove } from "../../runtime/move/databaseMove";
import type { Move } from "../../runtime/move/moveToPostgres";
import type { DatabaseContent } from "../../runtime/sql/checkDatabase";
import { SERVICE_CONNECTIONS } from "../../runtime/sql/openEngine";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import type { WithDatabase } from "./serviceDeclaration";

/** Describes a service's data to the commands that check, back up and move it. */
export interface ServiceStorage<Config> {
  /** Lists everything that the service stores. */
  data(config: Config): readonly DataItem[];
  /** Lists the local data that PostgreSQL replaces. `directory` is the site's. */
  moves?(config: Config, directory: string): readonly Move[];
  /** Returns the connections to PostgreSQL that one process opens. */
  demands?(config: Config): readonly Demand[];
  /** A backup copies the services with lower numbers first. The default is 0. */
  readonly backupOrder?: number;
}

/** Describes a service's database, which is either the declared SQLite file or the site's PostgreSQL database. */
export function databaseStorage(
  declaration: WithDatabase,
  { schemas }: Pick<DatabaseContent, "schemas">,
  connections = SERVICE_CONNECTIONS,
): ServiceStorage<{ readonly store: StoreLocation }> {
  return {
    data: ({ store }) => database(store, { schemas }),
    moves({ store }, directory) {
      const path = join(directory, declaration.store.sqlite);
      return "postgres" in store ? [databaseMove({ path, ...store, schemas })] : [];
    },
    demands: ({ store }) => demandOf(store, connections),
  };
}
