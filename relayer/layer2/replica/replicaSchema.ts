import type { RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { RelayerError } from "../../../runtime/errors";
import type { DatabaseContent } from "../../../runtime/sql/checkDatabase";
import type { StoreSchema } from "../../../runtime/sql/migrate";

/** The only row of the table `state`. */
export interface StateRow {
  readonly chain: string;
  readonly rollup: string;
  readonly proves_final: number;
}

/**
 * Returns the schema of the replica's file at `path`. A change to the tables, or to the encoding of pages or batches,
 * needs a new migration.
 */
export const replicaSchema = (path: string): StoreSchema => ({
  title: `The layer 2 state in ${path}`,
  versionTable: "replica_schema_version",
  migrations: [
    {
      name: "3.0",
      statements: [
        "create table state (chain text, rollup text, proves_final integer) strict",
        "create table pages (id integer primary key, checksum integer, bytes blob) strict",
        "create table batches (number integer primary key, hash text unique, batch text, changes blob) strict",
      ],
    },
  ],
});

/** Creates the error for a file that holds something other than this rollup's state. */
export const foreignState = (path: string, owner: string): RelayerError =>
  new RelayerError(
    "STORE_INCOMPATIBLE",
    `${path} belongs to ${owner}. Set rollup.directory to another folder, or delete this one if nothing uses it.`,
    { context: { path } },
  );

/** Throws STORE_INCOMPATIBLE unless the state is that of this rollup. */
export function requireRollup(path: string, found: StateRow, { chainId, rollup }: RollupTarget): void {
  if (found.chain === chainId.toString() && found.rollup === rollup) return;
  throw foreignState(path, `the rollup ${found.rollup} on chain ${found.chain}`);
}

/** Describes the replica's file at `path`, which must hold this rollup's state. */
export const replicaContent = (path: string, rollup: RollupTarget): DatabaseContent<{ state: StateRow }> => ({
  schemas: () => [replicaSchema(path)],
  async requireOwner({ db }) {
    const found = await db.selectFrom("state").selectAll().executeTakeFirst();
    if (found !== undefined) requireRollup(path, found, rollup);
  },
});
