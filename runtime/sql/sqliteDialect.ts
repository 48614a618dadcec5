import type { DatabaseSync, SQLInputValue } from "node:sqlite";
import { setTimeout as delay } from "node:timers/promises";
import { SqliteDialect, SqliteDriver, type Dialect, type SqliteDatabase, type SqliteStatement } from "kysely";
import { closeSqlite, isBusy } from "../files/sqliteConnection";

declare module "node:sqlite" {
  // Node.js has this method, but `@types/node` does not declare it.
  interface StatementSync {
    [Symbol.dispose](): void;
  }
}

/** Attempts to begin a transaction while another connection writes, 5 ms apart in addition to the busy timeout. */
const BEGIN_ATTEMPTS = 500;

/** Precedes the parameters. Node.js would otherwise take a first one that is an object for the named parameters. */
const NO_NAMES = {};

/**
 * Returns the Kysely dialect of an open connection. Its transactions take the write lock at once, so that a lock is
 * never upgraded in the middle of one.
 */
export function sqliteDialect(database: DatabaseSync): Dialect {
  const dialect = new SqliteDialect({ database: adapted(database) });
  dialect.createDriver = () => new ImmediateDriver(database);
  return dialect;
}

class ImmediateDriver extends SqliteDriver {
  constructor(private readonly database: DatabaseSync) {
    super({ database: adapted(database) });
  }

  override async beginTransaction(): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      try {
        this.database.exec("begin immediate");
        return;
      } catch (error) {
        if (!isBusy(error) || attempt === BEGIN_ATTEMPTS) throw error;
        await delay(5);
      }
    }
  }

  override async rollbackTransaction(): Promise<void> {
    // On a full disk, SQLite has already rolled back. A second rollback would fail and hide the real cause.
    if (isInTransaction(this.database)) this.database.exec("rollback");
  }
}

const isInTransaction = (database: DatabaseSync): boolean => database.isOpen && database.isTransaction;

/** Gives a connection the interface that Kysely expects. */
function adapted(database: DatabaseSync): SqliteDatabase {
  return {
    // This tells Kysely that SQLite has rolled back, after which each further statement would commit by itself.
    get inTransaction() {
      return isInTransaction(database);
    },
    prepare: (sql) => singleUseStatement(database, sql),
    close: () => closeSqlite(database),
  };
}

/**
 * Prepares a statement that is freed as soon as it has run. A statement keeps a copy of its parameters, whose size the
 * garbage collector does not know.
 */
function singleUseStatement(database: DatabaseSync, sql: string): SqliteStatement {
  const prepared = database.prepare(sql, { readBigInts: true });
  return {
    reader: prepared.columns().length > 0,
    all(parameters) {
      using statement = prepared;
      return statement.all(NO_NAMES, ...(parameters as SQLInputValue[])).map(withPrototype);
    },
    run(parameters) {
      using statement = prepared;
      return statement.run(NO_NAMES, ...(parameters as SQLInputValue[]));
    },
    *iterate(parameters) {
      using statement = prepared;
      yield* statement.iterate(NO_NAMES, ...(parameters as SQLInputValue[])).map(withPrototype);
    },
  };
}

/** Turns a row into a plain object, like those that PostgreSQL's driver returns. */
const withPrototype = (row: object): object => ({ ...row });
