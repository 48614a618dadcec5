import type { Clock } from "../../../../../runtime/ports";
import { migrate } from "../../../../../runtime/sql/migrate";
import { openPostgres } from "../../../../../runtime/sql/postgres";
import type { Lent } from "../loanStore";
import type { FinishLog, LogListener, LogSession, LogStore, SequencerLog, Successor } from "../logPort";
import { LogClaim } from "./logClaim";
import { LogDatabase } from "./logDatabase";
import { LOG_SCHEMA } from "./logSchema";
import { PostgresLog } from "./postgresLog";
import { READ, WRITE } from "./statements";

/**
 * Keeps the log in a PostgreSQL database, which a leader and any number of standbys share. PostgreSQL replicates
 * synchronously, unlike Redis, and is less code to trust than a consensus protocol of our own.
 */
export class PostgresLogStore implements LogStore {
  readonly isShared = true;
  private database: LogDatabase | undefined;
  private previous: PostgresSession | undefined;

  /** @param clock The clock by which a leader's lease lapses. */
  constructor(
    private readonly url: string,
    private readonly scope: string,
    private readonly clock: Clock,
  ) {}

  async begin(listener: LogListener, signal: AbortSignal): Promise<PostgresSession> {
    const { scope, clock } = this;
    this.database ??= await this.connect();
    const database = this.database;
    const claim = new LogClaim({ database, scope, clock, listener }, signal);
    // Whatever ended the previous session, it may have been a failover to a replica that lacks the latest commits.
    const last = this.previous?.log.last;
    if (last !== undefined && (await claim.query(READ.lost, last.position, last.term)).length > 0) {
      listener.framesLost(last);
    }
    const isRestored = (await claim.query(READ.restoreMark)).length > 0;
    this.previous = new PostgresSession(claim, isRestored);
    return this.previous;
  }

  async close(): Promise<void> {
    this.database?.close();
    this.database = undefined;
  }

  private async connect(): Promise<LogDatabase> {
    const engine = openPostgres(this.url, () => undefined);
    await migrate(engine, LOG_SCHEMA).finally(() => engine.close());
    return new LogDatabase(this.url);
  }
}

class PostgresSession implements LogSession {
  readonly log: PostgresLog;
  readonly loans: LogSession["loans"] = {
    all: async () => (await this.claim.query<{ loan: Lent }>(READ.loans)).map(({ loan }) => loan),
    put: (loan) => this.claim.write(WRITE.putLoan, loan.name, JSON.stringify(loan)),
    remove: ({ name }) => this.claim.write(WRITE.removeLoan, name),
  };

  constructor(
    private readonly claim: LogClaim,
    readonly isCopy: boolean,
  ) {
    this.log = new PostgresLog(claim);
  }

  get term(): number | undefined {
    return this.claim.term;
  }

  get isCurrent(): boolean {
    return this.claim.isCurrent;
  }

  get ended(): AbortSignal {
    return this.claim.ended;
  }

  open(): Promise<SequencerLog | undefined> {
    return this.log.open();
  }

  create(batch: bigint, state: Iterable<Uint8Array>): Promise<FinishLog> {
    return this.log.create(batch, state);
  }

  acquire(isReady = true, isContacted = false): Promise<boolean> {
    return this.claim.acquire(isReady, isContacted);
  }

  hasStandby(): Promise<boolean> {
    return this.claim.hasStandby();
  }

  successor(): Promise<Successor | undefined> {
    return this.claim.successor();
  }

  handOver(holder: string, count: number): void {
    this.claim.handOver(holder, count);
  }

  async adopt(): Promise<void> {
    if (this.isCopy) await this.claim.write(WRITE.adopt);
  }

  close(): Promise<void> {
    return this.claim.release();
  }
}
