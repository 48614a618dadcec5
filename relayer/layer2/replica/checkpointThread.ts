import LibsqlDatabase from "libsql";
import { serveJobs } from "../../../runtime/threads/jobProgram";

/** Jobs of the thread that moves committed writes from a database's write-ahead log to its file. */
export type CheckpointJobs = { readonly checkpoint: (path: string) => void };

const jobs: CheckpointJobs = {
  checkpoint: (path) => {
    const database = new LibsqlDatabase(path);
    try {
      database.pragma("wal_checkpoint(passive)");
    } finally {
      database.close();
    }
  },
};

serveJobs(jobs);
