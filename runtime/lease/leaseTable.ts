import { sql, type RawBuilder } from "kysely";
import type { DatabaseClock } from "./databaseClock";

/** A value, or an SQL expression such as a numbered parameter. */
type Operand = string | bigint | RawBuilder<unknown>;
type Assignments = Readonly<Record<string, Operand | null>>;

/** Describes a table with one lease in each row. It also needs the columns `handovers` and `handed_over_at`. */
export interface LeaseLayout {
  readonly table: string;
  readonly holder: string;
  readonly expiresAt: string;
  readonly clock: DatabaseClock;
  /** The values of `holder` and `expiresAt` in a released lease. The default is null for both. */
  readonly released?: { readonly holder: string; readonly expiresAt: bigint };
  /**
   * When the column `term` increases, if the table has one. With `holder`, taking a lease can be repeated. With `take`, a
   * holder that takes its lease again also shuts out its own earlier writes.
   */
  readonly newTermPer?: "holder" | "take";
}

/** One process's claim on some rows. */
export interface Claim {
  /** The condition that selects the rows. */
  readonly rows: RawBuilder<unknown>;
  readonly holder: Operand;
  /** If given, the claim is valid only in this term. */
  readonly term?: Operand;
}

/**
 * Builds the statements of a lease, which gives one process at a time the right to write. The sequencer's log, the sender
 * accounts and the bots' tables all use it.
 *
 * Each operation is one `update` that returns the rows that it has changed, so a paused process holds no lock. Expiry is
 * measured by the database's clock, and only decides when another process may take over. Safety depends on `isHeld`,
 * which each of the holder's writes must check under the row's lock.
 */
export class LeaseTable<Row> {
  constructor(private readonly layout: LeaseLayout) {}

  /** The condition that a claim holds its lease. It stays true after the expiry, until another process takes over. */
  isHeld({ rows, holder, term }: Claim): RawBuilder<boolean> {
    const inTerm = term === undefined ? sql`` : sql` and term = ${term}`;
    return sql`${rows} and ${sql.ref(this.layout.holder)} = ${holder}${inTerm}`;
  }

  /** The columns `count` and `sinceMs`, from which `nextHandOver` decides whether a handover is allowed. */
  get handOvers(): RawBuilder<unknown> {
    return sql`handovers as count, ${this.layout.clock.msSince(sql`handed_over_at`)} as "sinceMs"`;
  }

  /**
   * Takes the leases that are free, expired or already the claimant's.
   * @param overrule Takes the others too, which is right if a lock shows that their holders have stopped.
   */
  take({ rows, holder }: Claim, milliseconds: number, also: Assignments = {}, overrule = false): RawBuilder<Row> {
    const { clock, newTermPer } = this.layout;
    const current = sql.ref(this.layout.holder);
    const expiry = sql.ref(this.layout.expiresAt);
    // An expiry far in the future means that the database's clock was set back.
    const isOver = sql`${expiry} <= ${clock.now} or ${expiry} > ${clock.after(2 * milliseconds)}`;
    const isFree = overrule ? sql`true` : sql`(${current} is null or ${current} = ${holder} or ${isOver})`;
    const terms = { take: sql`term + 1`, holder: sql`case when ${current} = ${holder} then term else term + 1 end` };
    const term = newTermPer && { term: terms[newTermPer] };
    return this.update({ ...this.grant(holder, milliseconds), ...term, ...also }, sql`${rows} and ${isFree}`);
  }

  renew(claim: Claim, milliseconds: number): RawBuilder<Row> {
    const { expiresAt, clock } = this.layout;
    return this.update({ [expiresAt]: clock.after(milliseconds) }, this.isHeld(claim));
  }

  /** Frees a lease, so that another process can take it at once. */
  release(claim: Claim, also: Assignments = {}): RawBuilder<Row> {
    const { holder, expiresAt, released } = this.layout;
    const free = { [holder]: released?.holder ?? null, [expiresAt]: released?.expiresAt ?? null };
    return this.update({ ...free, ...also }, this.isHeld(claim));
  }

  /**
   * Passes a lease to a successor, so that the failing holder cannot win it back.
   * @param count The result of `nextHandOver`.
   */
  handOver(
    claim: Claim,
    successor: Operand,
    count: Operand,
    milliseconds: number,
    also: Assignments = {},
  ): RawBuilder<Row> {
    const { clock, newTermPer } = this.layout;
    const term = newTermPer === "holder" && { term: sql`term + 1` };
    const series = { handovers: count, handed_over_at: clock.now };
    return this.update({ ...this.grant(successor, milliseconds), ...term, ...series, ...also }, this.isHeld(claim));
  }

  private grant(holder: Operand, milliseconds: number): Assignments {
    const { layout } = this;
    return { [layout.holder]: holder, [layout.expiresAt]: layout.clock.after(milliseconds) };
  }

  private update(assignments: Assignments, where: RawBuilder<unknown>): RawBuilder<Row> {
    const list = Object.entries(assignments).map(([column, value]) => sql`${sql.ref(column)} = ${value ?? sql`null`}`);
    return sql`update ${sql.table(this.layout.table)} set ${sql.join(list)} where ${where} returning *`;
  }
}
