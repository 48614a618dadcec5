import type { IndexerMigration } from "../../indexerSchema";

const TABLES = `
  create table indexer_safes (safe text primary key, holder text, unread text, genuine bigint);
  create index indexer_safes_unread on indexer_safes (unread);
  create table indexer_savers (owner text, safe text, owns bigint, acted bigint, since text, primary key (owner, safe));
  create index indexer_savers_owner on indexer_savers (owner, owns, acted, since);
  create index indexer_savers_safe on indexer_savers (safe);
  create table indexer_scheduled_txs (safe text, id bigint, administers bigint, tipped bigint, due bigint, expires_at bigint, body text, primary key (safe, id));
  create index indexer_scheduled_txs_safe on indexer_scheduled_txs (safe, administers, id);
  create index indexer_scheduled_txs_expiry on indexer_scheduled_txs (expires_at)`;

/** The migrations of the tables that hold savings accounts. */
export const PEOPLE_MIGRATIONS: readonly IndexerMigration[] = [{ name: "1.0", sql: TABLES }];
