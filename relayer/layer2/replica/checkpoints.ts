import type { CheckpointJobs } from "./checkpointThread";
import { JobThread } from "../../../runtime/threads/jobThread";

/** Moves committed writes from a database's write-ahead log to its file, in a thread that starts on demand. */
export class Checkpoints {
  private readonly thread = new JobThread<CheckpointJobs>(require.resolve("./checkpointThread"));
  private latest: Promise<unknown> = Promise.resolve();

  checkpoint(path: string): Promise<void> {
    const done = this.thread.ask("checkpoint", path);
    this.latest = done;
    return done;
  }

  /**
   * Stops the thread after any running checkpoint has finished. Terminating a thread while it is inside SQLite would
   * abort the whole process.
   */
  async close(): Promise<void> {
    await this.latest.catch(() => undefined);
    await this.thread.close();
  }
}
