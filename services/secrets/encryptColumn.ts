import { sql, type Kysely } from "kysely";
import { ENCRYPTED, type SecretBox } from "./secretBox";

/** Rows per statement. */
const PAGE_ROWS = 250;

/** A column of text that holds secrets. */
export interface SecretColumn {
  readonly table: string;
  /** The table's primary key. */
  readonly key: string;
  readonly column: string;
}

/** The name under which a column's values are encrypted. */
export const nameOf = ({ table, column }: SecretColumn): string => `${table}.${column}`;

/**
 * Encrypts the values that 3.0.0 left in plain text. It can be interrupted at any time, and any number of processes may
 * run it at once, because it replaces a value only if that is still the one that it has read.
 *
 * A migration cannot do this, because migrations also run in commands that have no key, such as `move-to-postgres`.
 */
export async function encryptColumn<Tables>(db: Kysely<Tables>, secret: SecretColumn, box: SecretBox): Promise<void> {
  const table = sql.id(secret.table);
  const key = sql.id(secret.key);
  const column = sql.id(secret.column);
  let after = sql`true`;
  for (;;) {
    const { rows } = await sql<{ id: string | bigint; plain: string }>`
      select ${key} as id, ${column} as plain from ${table} where ${after} and ${column} not like ${`${ENCRYPTED}%`}
      order by ${key} limit ${sql.lit(PAGE_ROWS)}`.execute(db);
    const last = rows.at(-1);
    if (last === undefined) return;
    const cases = rows.map(
      ({ id, plain }) => sql`when ${key} = ${id} and ${column} = ${plain} then ${box.encrypt(nameOf(secret), plain)}`,
    );
    await sql`update ${table} set ${column} = case ${sql.join(cases, sql` `)} else ${column} end
      where ${key} in (${sql.join(rows.map(({ id }) => id))})`.execute(db);
    after = sql`${key} > ${last.id}`;
  }
}
