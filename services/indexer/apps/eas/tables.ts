import type { IndexerMigration } from "../../indexerSchema";

const TABLES = `
  create table indexer_attestations (uid text primary key, key text, revoked bigint, tries bigint, due bigint, kind text, writer text,
    subject text, refers_to text, lot text, origin text, depth bigint, document text, expires_at bigint, body text);
  create index indexer_attestations_unread on indexer_attestations (due, key) where body is null;
  create index indexer_attestations_key on indexer_attestations (key);
  create index indexer_attestations_kind on indexer_attestations (kind, key);
  create index indexer_attestations_writer on indexer_attestations (writer, key);
  create index indexer_attestations_subject on indexer_attestations (subject, key);
  create index indexer_attestations_refers on indexer_attestations (refers_to, kind, key);
  create index indexer_attestations_lot on indexer_attestations (lot, key);
  create index indexer_attestations_trace on indexer_attestations (origin, lot, key);
  create index indexer_attestations_document on indexer_attestations (document, key);
  create table indexer_certificates (issuer text primary key, expires_at bigint)`;

/** The migrations of the tables that hold attestations. */
export const EAS_MIGRATIONS: readonly IndexerMigration[] = [{ name: "1.0", sql: TABLES }];
