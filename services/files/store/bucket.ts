import { HttpError } from "../../../runtime/http/httpError";

/** An entry in the listing of a bucket's folder. `name` does not include the folder. */
export interface StoredObject {
  readonly name: string;
  readonly size: number;
  /** Time of the last write, in Unix milliseconds. */
  readonly writtenAt: number;
}

/** An object store with paths of the form `folder/name`. Writes are atomic. */
export interface Bucket {
  list(folder: string): Promise<readonly StoredObject[]>;
  /** Returns an object's size. Like `get`, it returns undefined if the object does not exist. */
  sizeOf(path: string): Promise<number | undefined>;
  get(path: string): Promise<Buffer | undefined>;
  /** Writes an object. Throws FULL if the underlying storage is full. */
  put(path: string, bytes: Uint8Array): Promise<void>;
  delete(path: string): Promise<void>;
}

export const full = (remedy: string): HttpError =>
  new HttpError(507, "FULL", `This file server is out of space. ${remedy}`);
