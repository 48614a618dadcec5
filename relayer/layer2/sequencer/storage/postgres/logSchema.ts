import type { StoreSchema } from "../../../../../runtime/sql/migrate";
import { MARK_RESTORED } from "./statements";

/**
 * The tables of the sequencer's log. One database can hold the logs of several rollups, each under its own `scope`.
 *
 * A leader of the previous release keeps running while an upgraded standby migrates the tables. A migration must
 * therefore leave that release's statements valid.
 */
export const LOG_SCHEMA: StoreSchema = {
  title: "The sequencer's log in PostgreSQL",
  versionTable: "sequencer_log_version",
  oldestServed: 3,
  restore: { transient: ["sequencer_standbys"], mark: MARK_RESTORED },
  migrations: [
    {
      name: "leases, frames, checkpoints and loans",
      statements: [
        `create table sequencer_leases (
          scope text primary key, term integer not null default 0, holder text, expires_at timestamptz,
          rewritten_term integer not null default 0)`,
        `create table sequencer_standbys (
          scope text, holder text, expires_at timestamptz not null, primary key (scope, holder))`,
        `create table sequencer_frames (
          scope text, position bigint, term integer not null, format integer not null, tail_bytes bigint not null,
          bytes bytea not null, primary key (scope, position))`,
        `create table sequencer_checkpoints (
          scope text, position bigint, term integer not null, batch bigint not null, primary key (scope, position))`,
        `create table sequencer_checkpoint_parts (
          scope text, term integer, position bigint, part integer, bytes bytea not null,
          primary key (scope, term, position, part))`,
        "create table sequencer_loans (scope text, name text, loan json not null, primary key (scope, name))",
      ],
    },
    {
      name: "handovers",
      statements: [
        `alter table sequencer_leases
          add column handovers integer not null default 0, add column handed_over_at timestamptz`,
        `alter table sequencer_standbys
          add column ready_since timestamptz not null default now(),
          add column is_contacted boolean not null default false`,
      ],
    },
    {
      // A frame consists mostly of signatures. PostgreSQL would try to compress it, and then discard the result.
      name: "uncompressed frames",
      statements: ["alter table sequencer_frames alter column bytes set storage external"],
    },
  ],
};
