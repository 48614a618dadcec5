import { connectSqlite } from "../../../runtime/files/sqliteConnection";
import { serveJobs } from "../../../runtime/threads/jobProgram";

/** Jobs of the thread that moves committed writes from a database's write-ahead log to its file. */
export type CheckpointJobs = { readonly checkpoint: (path: string) => void };

const jobs: CheckpointJobs = {
  checkpoint: (path) => {
    using database = connectSqlite(path);
    database.exec("pragma wal_checkpoint(passive)");
  },
};

serveJobs(jobs);
