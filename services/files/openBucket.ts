import { readFile } from "node:fs/promises";
import { configError } from "../../runtime/config/settings";
import type { ErrorLog } from "../../runtime/http/httpError";
import type { FilesConfig } from "./filesConfig";
import type { Bucket } from "./store/bucket";
import { diskBucket } from "./store/diskBucket";
import { s3Bucket } from "./store/s3Bucket";

/** Opens the file server's bucket, which is either in S3 or in its directory. */
export async function openBucket({ directory, s3 }: FilesConfig, log: ErrorLog): Promise<Bucket> {
  if (s3 === undefined) return diskBucket(directory);
  const { secretFile, ...settings } = s3;
  const secret = await readFile(secretFile, "utf8").catch((): never => {
    throw configError([`files.s3.secretFile: ${secretFile} cannot be read. It must contain the S3 secret access key.`]);
  });
  return s3Bucket({ ...settings, secretAccessKey: secret.trim() }, log);
}
