import { HttpError, type ErrorLog } from "../../../runtime/http/httpError";
import type { Bucket } from "./bucket";
import { S3Store, type S3Settings } from "./s3Store";

/** Opens an S3 bucket for a server. Its functions log why they fail, and tell the client only STORE_UNAVAILABLE. */
export function s3Bucket(settings: S3Settings, log: ErrorLog): Bucket {
  const store = new S3Store(settings);
  const unavailable = (error: unknown): never => {
    log.error({ error }, "object store failed");
    throw new HttpError(503, "STORE_UNAVAILABLE", "This file server's object store is unavailable. Try again later.");
  };
  return {
    list: (folder) => store.list(folder).catch(unavailable),
    sizeOf: (path) => store.sizeOf(path).catch(unavailable),
    get: (path) => store.get(path).catch(unavailable),
    put: (path, bytes) => store.put(path, bytes).catch(unavailable),
    delete: (path) => store.delete(path).catch(unavailable),
  };
}
