import type { IndexerMigration } from "../../indexerSchema";

const TABLES = `
  create table indexer_proposals (id text primary key, key text, support bigint, deadline bigint, eta bigint, expires_at bigint, body text, content text);
  create index indexer_proposals_key on indexer_proposals (key);
  create index indexer_proposals_expiry on indexer_proposals (expires_at)`;

/** The migrations of the tables that hold proposals. */
export const GOVERNANCE_MIGRATIONS: readonly IndexerMigration[] = [{ name: "1.0", sql: TABLES }];
