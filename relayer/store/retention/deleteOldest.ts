import { sql, type Kysely } from "kysely";
import type { Schema } from "../schema";

/** The number of rows that one step deletes from a table, plus any that share the last row's position. */
export const ROWS_PER_STEP = 500;

/** The rows of a table that match `where` and whose `column` is less than `below`. */
export type Expired = {
  readonly [Table in keyof Schema]: {
    readonly table: Table;
    /** These columns, followed by `column`, must be the start of an index. */
    readonly where: Partial<Schema[Table]>;
    readonly column: keyof Schema[Table] & string;
    readonly below: bigint;
  };
}[keyof Schema];

/**
 * Deletes the oldest expired rows. It starts on a table only when no expired row is left in those before it, so list a
 * table before the tables that it refers to.
 * @returns True if expired rows may remain.
 */
export async function deleteOldest(tx: Kysely<Schema>, tables: readonly Expired[]): Promise<boolean> {
  for (const { table, where, column, below } of tables) {
    const matches = Object.entries(where).map(([name, value]) => sql`${sql.ref(name)} = ${value}`);
    const position = sql.ref(column);
    const rows = sql`from ${sql.table(table)} where ${sql.join(matches, sql` and `)}`;
    const found = await sql<{ readonly position: bigint }>`
      select ${position} as position ${rows} and ${position} < ${below}
      order by ${position} limit 1 offset ${sql.lit(ROWS_PER_STEP - 1)}`.execute(tx);
    const last = found.rows[0]?.position;
    await sql`delete ${rows} and ${position} <= ${last ?? below - 1n}`.execute(tx);
    if (last !== undefined) return true;
  }
  return false;
}
