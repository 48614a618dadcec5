import { randomUUID } from "node:crypto";
import type { Bucket } from "./bucket";
import { s3Failed } from "./s3Client";

const FOLDER = "probes";

/**
 * Writes, lists, reads and deletes one object. Without any of these, a file server would lose uploads, exceed its
 * storage limit or keep blocked files.
 * @throws STORE_UNAVAILABLE if a step fails.
 */
export async function probeBucket(bucket: Bucket): Promise<void> {
  const name = randomUUID();
  const path = `${FOLDER}/${name}`;
  const bytes = Buffer.from(name);
  await bucket.put(path, bytes);
  try {
    const listing = await bucket.list(FOLDER);
    if (!listing.some((object) => object.name === name)) {
      throw s3Failed("does not list an object that it has stored. Write its url as https://host/bucket/folder.");
    }
    const read = await bucket.get(path);
    if (read?.equals(bytes) !== true) throw s3Failed("does not return an object as it was stored.");
  } finally {
    await bucket.delete(path);
  }
  if ((await bucket.get(path)) !== undefined) throw s3Failed("still returns an object that it has deleted.");
}
