import { backupFailed } from "../../runtime/backup/archive";
import type { Part, RemoteStore, Restoration } from "../../runtime/backup/remote/remoteStore";
import type { Bucket } from "./store/bucket";

/**
 * The folders that a file server keeps data in. The bucket may hold other things too. Blocks come last, so that a
 * backup has the blocks of every file that its other folders refer to.
 */
export const BUCKET_FOLDERS = ["state", "games", "own", "blocks"] as const;
/** Number of objects that are transferred at once. */
const BATCH = 16;

/** Describes how the file server's objects in a bucket on another server are backed up and restored. */
export const remoteBucket = (title: string, open: () => Promise<Bucket>): RemoteStore => ({
  title,
  holds: ["files"],
  async *copy() {
    const bucket = await open();
    for (const folder of BUCKET_FOLDERS) yield* copyFolder(bucket, folder);
  },
  async restore() {
    const bucket = await open();
    const listings = await Promise.all(BUCKET_FOLDERS.map((folder) => pathsIn(bucket, folder)));
    return new BucketRestoration(bucket, new Set(listings.flat()));
  },
});

async function pathsIn(bucket: Bucket, folder: string): Promise<readonly string[]> {
  return (await bucket.list(folder)).map(({ name }) => `${folder}/${name}`);
}

async function* copyFolder(bucket: Bucket, folder: string): AsyncGenerator<Part> {
  const paths = await pathsIn(bucket, folder);
  const absent = new Set<string>();
  for (let at = 0; at < paths.length; at += BATCH) {
    const reads = paths.slice(at, at + BATCH).map(async (name) => ({ name, bytes: await bucket.get(name) }));
    for (const { name, bytes } of await Promise.all(reads)) {
      if (bytes === undefined) absent.add(name);
      else yield { name, bytes };
    }
  }
  if (absent.size === 0) return;
  // The running file server may have deleted an object since it was listed.
  const unread = (await pathsIn(bucket, folder)).find((path) => absent.has(path));
  if (unread !== undefined) {
    throw backupFailed(`files.s3 lists ${unread}, but did not return it. Run the backup again.`);
  }
}

/** Adds the objects that a bucket lacks. */
class BucketRestoration implements Restoration {
  private hasConflict = false;
  private readonly pending: Part[] = [];

  constructor(
    private readonly bucket: Bucket,
    private readonly existing: ReadonlySet<string>,
  ) {}

  async inspect({ name, bytes }: Part): Promise<void> {
    if (this.hasConflict || !this.existing.has(name)) return;
    const stored = await this.bucket.get(name);
    this.hasConflict = stored?.equals(bytes) !== true;
  }

  async hasOtherData(): Promise<boolean> {
    return this.hasConflict;
  }

  async write(part: Part): Promise<void> {
    if (!this.existing.has(part.name)) this.pending.push(part);
    if (this.pending.length === BATCH) await this.finish();
  }

  async finish(): Promise<void> {
    await Promise.all(this.pending.splice(0).map(({ name, bytes }) => this.bucket.put(name, bytes)));
  }
}
