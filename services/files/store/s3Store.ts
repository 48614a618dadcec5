import type { Bucket, StoredObject } from "./bucket";
import { s3Client, s3Failed, type S3Client, type S3Credentials } from "./s3Client";
import { hasEtagOf, isNoSuchKey, parseListing, unexpectedReply } from "./s3Replies";

/** Maximum number of pages in a listing. Each page has up to 1,000 objects. */
const MAX_PAGES = 10_000;

export interface S3Settings extends S3Credentials {
  /** URL of the bucket, with its name in the host or as the first part of the path. Further parts name a folder. */
  readonly url: string;
}

/**
 * A bucket of an S3-compatible store, which several processes may share. A proxy can answer in the store's place with
 * any status, so a reply that does not prove its origin is confirmed with a second request.
 *
 * The methods throw STORE_UNAVAILABLE with a message for the operator.
 */
export class S3Store implements Bucket {
  private readonly send: S3Client;
  private readonly bucketUrl: string;
  /** The start of every key, which is empty or ends with a slash. */
  private readonly folder: string;

  constructor({ url, ...credentials }: S3Settings) {
    const { origin, pathname } = new URL(url);
    const [bucket, ...folders] = pathname.split("/").filter((part) => part !== "");
    this.send = s3Client(credentials);
    this.bucketUrl = bucket === undefined ? origin : `${origin}/${bucket}`;
    this.folder = folders.map((part) => `${decodeURIComponent(part)}/`).join("");
  }

  async list(folder: string): Promise<readonly StoredObject[]> {
    const found = await this.startingWith(`${folder}/`);
    // Some consoles create an object for the folder itself.
    return found.filter(({ name }) => name !== "");
  }

  /** Reads the object, because a reply to `HEAD` has no body that tells the store's 404 from a proxy's. */
  async sizeOf(path: string): Promise<number | undefined> {
    return (await this.get(path))?.length;
  }

  async get(path: string): Promise<Buffer | undefined> {
    const reply = await this.send("GET", this.urlOf(path));
    if (isNoSuchKey(reply)) return undefined;
    if (reply.status !== 200) throw unexpectedReply(reply);
    if (hasEtagOf(reply, reply.bytes)) return reply.bytes;
    const listed = (await this.startingWith(path)).find(({ name }) => name === "");
    if (listed?.size !== reply.bytes.length) throw unexpectedReply(reply);
    return reply.bytes;
  }

  async put(path: string, bytes: Uint8Array): Promise<void> {
    const reply = await this.send("PUT", this.urlOf(path), bytes);
    if (reply.status >= 300) throw unexpectedReply(reply);
    if (hasEtagOf(reply, bytes)) return;
    const stored = await this.get(path);
    if (stored?.equals(bytes) !== true) throw s3Failed(`accepted ${path}, but does not have it.`);
  }

  async delete(path: string): Promise<void> {
    const reply = await this.send("DELETE", this.urlOf(path));
    if (reply.status === 204 || isNoSuchKey(reply)) return;
    if (reply.status >= 300 || (await this.get(path)) !== undefined) throw unexpectedReply(reply);
  }

  private urlOf(path: string): string {
    const parts = (this.folder + path).split("/").map(encodeURIComponent);
    return `${this.bucketUrl}/${parts.join("/")}`;
  }

  /** Lists the objects whose paths begin with `start`, which is removed from their names. */
  private async startingWith(start: string): Promise<readonly StoredObject[]> {
    const prefix = this.folder + start;
    const found: StoredObject[] = [];
    let continuation = "";
    for (let page = 0; page < MAX_PAGES; page++) {
      const url = `${this.bucketUrl}/?list-type=2&prefix=${encodeURIComponent(prefix)}${continuation}`;
      const { objects, next } = parseListing(await this.send("GET", url), prefix);
      for (const object of objects) found.push({ ...object, name: object.name.slice(prefix.length) });
      if (next === undefined) return found;
      continuation = `&continuation-token=${encodeURIComponent(next)}`;
    }
    throw s3Failed(`lists more than ${MAX_PAGES} pages of objects in ${start}.`);
  }
}
