import type { IndexerMigration } from "../../indexerSchema";

const TABLES = `
  create table indexer_voters (member text, poll text, creator text, own bigint, due bigint, key text, primary key (member, poll));
  create index indexer_voters_due on indexer_voters (member, own, due, key);
  create index indexer_voters_creator on indexer_voters (member, own, creator)`;

/** The migrations of the tables that hold polls' voters. */
export const POLLS_MIGRATIONS: readonly IndexerMigration[] = [{ name: "1.0", sql: TABLES }];
