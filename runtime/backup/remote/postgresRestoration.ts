import { sql, type ControlledTransaction, type Kysely } from "kysely";
import * as z from "zod";
import { migrateIn, type StoreSchema } from "../../sql/migrate";
import type { SqlEngine } from "../../sql/sqlEngine";
import { requireKnownFormat } from "../../version";
import { parseRecord, restoreRefused } from "../archive";
import { damagedBackup } from "../byteReader";
import { beginOn, checksumOf, pagesOf, rollBack, tablesOf, type Row, type Table } from "./postgresTables";
import type { Part, Restoration } from "./remoteStore";

/*
 * The first part of a database is its layout. Each further part has the name of a table, and holds a page of its rows.
 * All parts are JSON. They contain no SQL, because the program's own migrations create the tables.
 */

/** The name of the first part, which no table can have. */
export const LAYOUT = "layout.json";

const layoutCodec = z.strictObject({
  /** The number of applied migrations, by the name of the version table. */
  versions: z.record(z.string(), z.int().nonnegative()),
  tables: z.array(z.strictObject({ name: z.string(), columns: z.array(z.string()) })),
});
const pageCodec = z.array(z.array(z.string().nullable())).min(1);

export type Layout = z.output<typeof layoutCodec>;

/** Lists the existing tables whose rows belong into a backup. */
export async function copiedTables(db: Kysely<unknown>, schemas: readonly StoreSchema[]): Promise<readonly Table[]> {
  const transient = schemas.flatMap(({ restore }) => restore?.transient ?? []);
  return (await tablesOf(db, schemas)).filter(({ name }) => !transient.includes(name));
}

const rowsOf = ({ bytes }: Part): readonly Row[] => parseRecord(pageCodec, bytes);

/** Loads a database in one transaction, at the versions that it had. The program migrates it when it starts. */
export class PostgresRestoration implements Restoration {
  private layout: Layout = { versions: {}, tables: [] };
  private checksum = 0n;
  private isRestored = false;
  private tx: ControlledTransaction<unknown> | undefined;

  constructor(
    private readonly engine: SqlEngine,
    private readonly schemas: readonly StoreSchema[],
    private readonly title: string,
  ) {}

  async inspect(part: Part): Promise<void> {
    if (part.name !== LAYOUT) {
      this.checksum += checksumOf(part.name, rowsOf(part));
      return;
    }
    this.layout = parseRecord(layoutCodec, part.bytes);
    for (const { versionTable, migrations } of this.schemas) {
      requireKnownFormat(`The backup's ${versionTable}`, this.layout.versions[versionTable] ?? 0, migrations.length);
    }
  }

  async hasOtherData(): Promise<boolean> {
    const tx = await beginOn(this.engine, this.schemas, "read");
    const stored = await this.storedChecksum(tx).finally(() => rollBack(tx));
    this.isRestored = stored !== 0n && stored === this.checksum;
    return stored !== 0n && !this.isRestored;
  }

  async write(part: Part): Promise<void> {
    if (this.isRestored) return;
    if (part.name === LAYOUT) return this.createTables();
    const table = this.layout.tables.find(({ name }) => name === part.name);
    if (this.tx === undefined || table === undefined) throw damagedBackup("it has rows of an unknown table");
    const columns = sql.join(table.columns.map((column) => sql.id(column)));
    const values = sql.join(rowsOf(part).map((row) => sql`(${sql.join(row)})`));
    await sql`insert into ${sql.id(table.name)} (${columns}) values ${values}`.execute(this.tx);
  }

  async finish(): Promise<void> {
    // A database that already equals the backup is marked too, because the backup may be older than its last use.
    this.tx ??= await beginOn(this.engine, this.schemas, "write");
    for (const { restore } of this.backedUpSchemas()) {
      if (restore !== undefined) await sql.raw(restore.mark).execute(this.tx);
    }
    await this.tx.commit().execute();
  }

  async close(): Promise<void> {
    if (this.tx !== undefined) await rollBack(this.tx);
    await this.engine.close();
  }

  /** Returns the schemas that the database had, without the migrations that came later. */
  private backedUpSchemas(): readonly StoreSchema[] {
    return this.schemas.flatMap((schema) => {
      const version = this.layout.versions[schema.versionTable] ?? 0;
      return version === 0 ? [] : [{ ...schema, migrations: schema.migrations.slice(0, version) }];
    });
  }

  private async storedChecksum(tx: Kysely<unknown>): Promise<bigint> {
    let sum = 0n;
    for (const table of await copiedTables(tx, this.schemas)) {
      for await (const rows of pagesOf(tx, table)) sum += checksumOf(table.name, rows);
    }
    return sum;
  }

  private async createTables(): Promise<void> {
    const tx = await beginOn(this.engine, this.schemas, "write");
    this.tx = tx;
    if ((await this.storedChecksum(tx)) !== 0n) {
      throw restoreRefused(`A program has written to ${this.title} during the restore. Stop that program.`);
    }
    // Empty tables may be of another version than the backup's.
    const empty = (await tablesOf(tx, this.schemas)).map(({ name }) => name);
    const dropped = [...empty, ...this.schemas.map(({ versionTable }) => versionTable)];
    await sql`drop table if exists ${sql.join(dropped.map((name) => sql.id(name)))}`.execute(tx);
    for (const schema of this.backedUpSchemas()) await migrateIn(tx, schema, "postgres");
    // The backup also has the rows that the migrations insert.
    const created = (await tablesOf(tx, this.schemas)).map(({ name }) => sql.id(name));
    await sql`truncate ${sql.join(created)}`.execute(tx);
  }
}
