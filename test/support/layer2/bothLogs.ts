import { PostgresLogStore } from "../../../relayer/layer2/sequencer/storage/postgres/postgresLogStore";
import { systemClock } from "../../../runtime/systemClock";
import { startPostgres, type LocalPostgres } from "../store/postgres";
import { testLogs } from "./sequencer";

/** A clock by which a lease never lapses, however busy the machine is. */
export const UNHURRIED = { ...systemClock, now: () => 0, monotonic: () => 0 };

/** Starts PostgreSQL for the current suite. The returned object has the database's URL once its tests run. */
export function withLogDatabase(): { readonly url: string; readonly server: LocalPostgres } {
  const database = {} as { url: string; server: LocalPostgres };
  before(async () => {
    database.server = await startPostgres();
    database.url = await database.server.createDatabase("log");
  });
  after(() => database.server.stop());
  return database;
}

/**
 * Declares a suite twice. Its sequencers keep their logs in files the first time, and in PostgreSQL the second time,
 * where the name of their directory is the log's scope.
 */
export function describeOnBothLogs(title: string, suite: () => void): void {
  describe(`${title} (log in files)`, suite);
  describe(`${title} (log in PostgreSQL)`, () => {
    const database = withLogDatabase();
    const inFiles = testLogs.of;
    before(() => {
      testLogs.of = (directory) => new PostgresLogStore(database.url, directory, UNHURRIED);
    });
    after(() => {
      testLogs.of = inFiles;
    });
    suite();
  });
}
