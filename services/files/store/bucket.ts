import { HttpError } from "../../../runtime/http/httpError";

/** An object in a list. @property name Without its folder. */
export interface StoredObject {
  readonly name: string;
  readonly size: number;
  /** Unix milliseconds of its last writing. */
  readonly writtenAt: number;
}

/** Objects by paths of the form `folder/name`. Each is written whole or not at all. */
export interface Bucket {
  list(folder: string): Promise<readonly StoredObject[]>;
  /** Undefined if there is no such object, here and in `get`. */
  sizeOf(path: string): Promise<number | undefined>;
  get(path: string): Promise<Buffer | undefined>;
  /** Throws FULL if the medium is. */
  put(path: string, bytes: Uint8Array): Promise<void>;
  delete(path: string): Promise<void>;
}

export const full = (remedy: string): HttpError =>
  new HttpError(507, "FULL", `This file server is out of space. ${remedy}`);
