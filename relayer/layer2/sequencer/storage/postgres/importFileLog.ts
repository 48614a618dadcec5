import { RelayerError } from "../../../../../runtime/errors";
import { systemClock } from "../../../../../runtime/systemClock";
import { isCopiedDirectory, markAsImported } from "../directoryIdentity";
import { FileLogStore } from "../fileLogStore";
import type { LogListener } from "../logPort";
import { PostgresLogStore } from "./postgresLogStore";

/** Number of failed statements after which an import gives up. */
const MAX_FAILURES = 10;

export interface LogImport {
  /** The directory of the sequencer's log. */
  readonly directory: string;
  /** The URL of the database that is to hold the log. */
  readonly postgres: string;
  /** Identifies the rollup (see `logScope`). */
  readonly scope: string;
  /** The operator's confirmation that no other sequencer with this key is running. */
  readonly takeOver: boolean;
}

/**
 * Copies a stopped sequencer's log and quota delegations from its directory into PostgreSQL.
 *
 * The log appears in the database all at once, so an import that was interrupted can be repeated. The directory keeps
 * its files, but a sequencer that is started with them afterwards needs `takeOver`.
 * @returns The numbers of checkpoints, log records and quota delegations that were copied.
 * @throws LOG_LOCKED if a sequencer is using the directory or the database, CONFIG_INVALID if the directory has no log
 *   or the database already has one, TAKEOVER_REQUIRED if the directory was restored or copied and `takeOver` is
 *   false, and STORE_UNAVAILABLE if the database keeps failing.
 */
export async function importFileLog(
  { directory, postgres, scope, takeOver }: LogImport,
  signal: AbortSignal,
): Promise<{ readonly checkpoints: number; readonly records: number; readonly loans: number }> {
  const files = new FileLogStore(directory, scope);
  const database = new PostgresLogStore(postgres, scope, systemClock);
  const cleanups: (() => Promise<void>)[] = [() => files.close(), () => database.close()];
  try {
    const source = await files.begin();
    const log = await source.open();
    if (log === undefined) throw new RelayerError("CONFIG_INVALID", `There is no sequencer log in ${directory}.`);
    cleanups.unshift(() => log.close());
    // An imported log does not count as a copy, so this is the last point at which the operator can be asked.
    if (!takeOver && (await isCopiedDirectory(directory))) throw unconfirmedCopy(directory);
    const target = await database.begin(givingUp(), signal);
    cleanups.unshift(() => target.close());
    const isLeader = (await target.open()) === undefined && (await target.acquire());
    if ((await target.open()) !== undefined) {
      const message = "The database already has a log of this rollup. Start the sequencer, or use an empty database.";
      throw new RelayerError("CONFIG_INVALID", message);
    }
    if (!isLeader) {
      throw new RelayerError("LOG_LOCKED", "Another process is using the database. Stop it, and wait five seconds.");
    }
    await markAsImported(directory);
    const loans = await source.loans.all();
    for (const leftover of await target.loans.all()) await target.loans.remove(leftover);
    for (const loan of loans) await target.loans.put(loan);
    return { checkpoints: log.checkpoints.length, records: await target.log.import(log), loans: loans.length };
  } finally {
    for (const cleanup of cleanups) await cleanup();
  }
}

const unconfirmedCopy = (directory: string): RelayerError =>
  new RelayerError(
    "TAKEOVER_REQUIRED",
    `${directory} was restored from a backup or copied, so another sequencer may be running with the original. Stop ` +
      "any other sequencer with this key, set takeOver: true in the sequencer's settings, and run this command again.",
  );

/** A listener that ends the repetition of statements, because a command must not wait forever as a sequencer does. */
export function givingUp(): LogListener {
  let failures = 0;
  return {
    leaseChanged: () => undefined,
    framesLost: () => undefined,
    failed: (error) => {
      if (++failures >= MAX_FAILURES) throw error;
    },
  };
}
