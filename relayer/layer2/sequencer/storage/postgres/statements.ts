/*
 * The statements of the log in PostgreSQL. In all of them, $1 is the scope.
 *
 * Every write is a single statement that commits by itself, so a process that is paused or cut off holds no lock. Every
 * write can also be repeated, and does no harm if a copy that the process has given up on is executed much later.
 */
import { PostgresQueryCompiler, createQueryId, sql, type RawBuilder } from "kysely";
import { TIMESTAMP_CLOCK } from "../../../../../runtime/lease/databaseClock";
import { LeaseTable } from "../../../../../runtime/lease/leaseTable";

/** Duration of the leader's lease. */
export const LEASE_MS = 5_000;
/** Time for which a standby counts as ready after it has said so. */
const STANDBY_MS = 3_000;

/**
 * Time for which a standby must have been ready before a failing leader hands over to it. After a fault that all
 * processes shared, this lets the leader recover too.
 */
const STEADY_MS = 3_000;

/** Turns a fragment into text. It must have no values of its own, because each statement numbers its parameters. */
const textOf = (fragment: RawBuilder<unknown>): string =>
  new PostgresQueryCompiler().compileQuery(fragment.toOperationNode(), createQueryId()).sql;

const NOW = textOf(TIMESTAMP_CLOCK.now);
const after = (milliseconds: number): string => textOf(TIMESTAMP_CLOCK.after(milliseconds));

/**
 * The log has a lease of its own. The posting account's lease is locked by transactions of several statements, so a
 * paused process could delay a takeover.
 */
const LEASES = new LeaseTable({
  table: "sequencer_leases",
  holder: "holder",
  expiresAt: "expires_at",
  clock: TIMESTAMP_CLOCK,
  newTermPer: "holder",
});

/**
 * Settings for the statement's own transaction, which a role's defaults or a connection pooler cannot change. The
 * commit waits for the disk and for any synchronous replica, and a warning reaches the client. The lock timeout keeps
 * abandoned statements from using up the server's connections.
 */
const SETTINGS = `settings as (select set_config('synchronous_commit', 'on', true),
  set_config('client_min_messages', 'warning', true), set_config('lock_timeout', '2s', true))`;

/** Selects the lease if holder $2 has it in term $3. */
const HELD = textOf(LEASES.isHeld({ rows: sql`scope = $1`, holder: sql`$2`, term: sql`$3` }));

/**
 * The fence has one row if the writer still holds the lease. Its lock makes a takeover wait until the write has
 * committed, or makes the write see the takeover. Without the lock, the write could commit after the new leader has
 * read the log to the end.
 */
const FENCE = `${SETTINGS}, fence as (select from sequencer_leases, settings where ${HELD} for share of sequencer_leases)`;
const FENCED = `select exists (select from fence) as "isLeader"`;

/** Inserts the frame with position $4, format $5, tail size $6 and content $7. */
const INSERT_FRAME = "insert into sequencer_frames as frame select $1, $4, $3, $5, $6, $7 from fence";
const REPLACE_FRAME = `${INSERT_FRAME} on conflict (scope, position) do update
  set term = excluded.term, format = excluded.format, tail_bytes = excluded.tail_bytes, bytes = excluded.bytes`;

const OLDEST_CHECKPOINT = "(select min(position) from sequencer_checkpoints where scope = $1)";

/** Selects the ready standbys other than $2. */
const STANDBYS = `from sequencer_standbys where scope = $1 and holder <> $2 and expires_at > ${NOW}`;

/**
 * A restored log is marked by a row in the table of standbys, under this prefix and its scope. A table of its own would
 * need a migration, after which a leader of the previous release could not restart.
 */
const RESTORED = "'restored:'";
const RESTORE_MARK = `sequencer_standbys where scope = ${RESTORED} || $1`;

/** Marks all logs in the database as restored. It has no parameters. */
export const MARK_RESTORED = `insert into sequencer_standbys (scope, holder, expires_at)
  select distinct ${RESTORED} || scope, '', now() from sequencer_checkpoints on conflict do nothing`;

/** The claim of holder $2. A statement applies its `SETTINGS` only if it reads them. */
const CLAIM = { rows: sql`scope = $1 and exists (select from settings)`, holder: sql`$2` };
const IN_TERM = { ...CLAIM, term: sql`$3` };
/** A process that is not ready ($3) leaves a free lease to a standby that is. */
const IF_BEST = {
  ...CLAIM,
  rows: sql`${CLAIM.rows} and ($3 or holder = $2 or not exists (select ${sql.raw(STANDBYS)}))`,
};
const WITHDRAWN = "withdrawn as (delete from sequencer_standbys where scope = $1 and holder = $2)";

/** Statements about the lease. $2 is the holder, and $3 the term unless a comment says otherwise. */
export const LEASE = {
  add: "insert into sequencer_leases (scope) values ($1) on conflict do nothing",
  take: `with ${SETTINGS} ${textOf(LEASES.take(IF_BEST, LEASE_MS))}`,
  renew: `with ${SETTINGS} ${textOf(LEASES.renew(IN_TERM, LEASE_MS))}`,
  release: `with ${SETTINGS}, ${WITHDRAWN} ${textOf(LEASES.release(CLAIM))}`,
  // $4 is the standby, and $5 the count.
  handOver: `with ${SETTINGS}, ${WITHDRAWN} ${textOf(LEASES.handOver(IN_TERM, sql`$4`, sql`$5`, LEASE_MS))}`,
  // $3 is true if the standby receives requests.
  announce: `with ${SETTINGS}, expired as (
      delete from sequencer_standbys using settings where scope = $1 and holder <> $2 and expires_at < ${after(-60_000)})
    insert into sequencer_standbys as standby select $1, $2, ${after(STANDBY_MS)}, ${NOW}, $3 from settings
    on conflict (scope, holder) do update set expires_at = excluded.expires_at, is_contacted = excluded.is_contacted,
      ready_since = case when standby.expires_at > excluded.ready_since
        then least(standby.ready_since, excluded.ready_since) else excluded.ready_since end`,
  standby: `select ${STANDBYS}`,
  // The standby that has been ready longest comes first, so that a series of handovers tries every process.
  successor: `select standby.holder, is_contacted as "isContacted", ${textOf(LEASES.handOvers)}
    from sequencer_leases as lease, (select * ${STANDBYS} and ready_since < ${after(-STEADY_MS)}) as standby
    where lease.scope = $1 and lease.holder = $2 order by is_contacted desc, ready_since limit 1`,
} as const;

/** Writes that take effect only under the lease of holder $2 in term $3. Each returns one row with `isLeader`. */
export const WRITE = {
  // A repetition writes the row again, so that it also waits for the synchronous replica. Only a log's first frame ($8)
  // needs no predecessor.
  append: `with ${FENCE}, written as (${INSERT_FRAME}
      where $8 or exists (select from sequencer_frames where scope = $1 and position = $4::bigint - 1)
      on conflict (scope, position) do update set term = frame.term where frame.term = excluded.term returning 1)
    ${FENCED}, exists (select from written) as "isWritten"`,
  // Only rows of earlier terms are deleted, so a late copy of the statement spares the frames that have followed it.
  rewrite: `with ${SETTINGS},
    fence as (update sequencer_leases set rewritten_term = term from settings where ${HELD} returning 1),
    frames as (delete from sequencer_frames using fence where scope = $1 and position > $4 and term < $3),
    checkpoints as (delete from sequencer_checkpoints using fence where scope = $1 and position > $4 and term < $3),
    written as (${REPLACE_FRAME}) ${FENCED}`,
  // $8 is the batch of the checkpoint that precedes the frame.
  create: `with ${FENCE},
    replaced as (delete from sequencer_checkpoints using fence where scope = $1 and position < $4),
    checkpoint as (insert into sequencer_checkpoints select $1, $4, $3, $8 from fence on conflict do nothing),
    written as (${REPLACE_FRAME}) ${FENCED}`,
  // Adds the checkpoints with positions $4 and batches $5, and deletes those before the latest one at or before batch $6.
  publish: `with ${FENCE},
    added as (select * from unnest($4::bigint[], $5::bigint[]) as added (position, batch)
      where position >= coalesce(${OLDEST_CHECKPOINT}, 0)),
    known as (select position, batch from sequencer_checkpoints where scope = $1 union all select * from added),
    pruned as (delete from sequencer_checkpoints using fence
      where scope = $1 and position < (select max(position) from known where batch <= $6)),
    written as (insert into sequencer_checkpoints select $1, position, $3, batch from added, fence
      on conflict (scope, position) do update set batch = excluded.batch)
    ${FENCED}`,
  putLoan: `with ${FENCE}, written as (insert into sequencer_loans select $1, $4, $5 from fence
    on conflict (scope, name) do update set loan = excluded.loan) ${FENCED}`,
  removeLoan: `with ${FENCE}, removed as (delete from sequencer_loans using fence where scope = $1 and name = $4)
    ${FENCED}`,
  adopt: `with ${FENCE}, removed as (delete from ${RESTORE_MARK} and exists (select from fence)) ${FENCED}`,
} as const;

/**
 * Writes to rows that no checkpoint refers to, and that no reader therefore sees. They take no fence, because they can
 * be slow, and the fence's lock would delay the renewal of the lease.
 */
export const UNREFERENCED = {
  putPart: `insert into sequencer_checkpoint_parts values ($1, $2, $3, $4, $5)
    on conflict (scope, term, position, part) do update set bytes = excluded.bytes`,
  // The frame before the oldest checkpoint is retained as the predecessor of the next one.
  deleteFrames: `delete from sequencer_frames where scope = $1 and position in (select position from sequencer_frames
    where scope = $1 and position < ${OLDEST_CHECKPOINT} - 1 order by position limit 10000) returning position`,
  // Spares the checkpoint of term $2 at position $3 and all later ones, which may still be being uploaded.
  deleteParts: `delete from sequencer_checkpoint_parts where scope = $1 and (term, position, part) in (
    select term, position, part from sequencer_checkpoint_parts as stored
    where scope = $1 and (term, position) < ($2, $3) and not exists (
      select from sequencer_checkpoints where scope = $1 and position = stored.position and term = stored.term)
    limit 16) returning position`,
} as const;

/** Maximum number of frames that one statement returns. */
export const PAGE_FRAMES = 256;

export const READ = {
  checkpoints: "select position, term, batch from sequencer_checkpoints where scope = $1 order by position",
  part: "select bytes from sequencer_checkpoint_parts where scope = $1 and term = $2 and position = $3 and part = $4",
  end: "select coalesce(max(position), 0) as position from sequencer_frames where scope = $1",
  restoreMark: `select from ${RESTORE_MARK}`,
  loans: "select loan from sequencer_loans where scope = $1",
  // Returns the frames from position $2 on, in the same snapshot as the check that what precedes them is unchanged.
  // That is a checkpoint if $4 is true, and otherwise a frame. $3 is its term.
  frames: `select anchor.found as "isAnchored", frame.* from (select case
      when $4 then exists (select from sequencer_checkpoints where scope = $1 and position = $2 and term = $3)
      else exists (select from sequencer_frames where scope = $1 and position = $2::bigint - 1 and term = $3)
      end as found) as anchor
    left join (select position, term, format, tail_bytes as "tailBytes", bytes from sequencer_frames
      where scope = $1 and position >= $2 order by position limit ${PAGE_FRAMES}) as frame on true
    order by frame.position`,
  // Returns a row if the frame at position $2 of term $3 is missing, although it was neither pruned nor rewritten.
  lost: `select where not exists (select from sequencer_frames where scope = $1 and position = $2 and term = $3)
    and $2 >= coalesce(${OLDEST_CHECKPOINT} - 1, 0)
    and not exists (select from sequencer_leases where scope = $1 and rewritten_term > $3)`,
} as const;
