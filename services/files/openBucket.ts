import { configError } from "../../runtime/config/settings";
import type { ErrorLog } from "../../runtime/http/httpError";
import { fileProblem } from "../../sdk/store/userFile";
import type { FilesConfig } from "./filesConfig";
import type { Bucket } from "./store/bucket";
import { diskBucket } from "./store/diskBucket";
import { probeBucket } from "./store/probeBucket";
import { s3Bucket } from "./store/s3Bucket";
import { S3Store, type S3Settings } from "./store/s3Store";
import { readSecretFile } from "../../runtime/secrets/secretFile";

export type S3Config = NonNullable<FilesConfig["s3"]>;

/**
 * Opens the file server's bucket, which is either in S3 or in its directory.
 * @throws STORE_UNAVAILABLE if an S3 bucket fails `probeBucket`.
 */
export async function openBucket({ directory, s3 }: FilesConfig, log: ErrorLog): Promise<Bucket> {
  if (s3 === undefined) return diskBucket(directory);
  await probeBucket(await openS3(s3));
  return s3Bucket(withSecret(s3), log);
}

/** Opens an S3 bucket for a command, whose errors the operator reads. */
export const openS3 = async (s3: S3Config): Promise<Bucket> => new S3Store(withSecret(s3));

function withSecret({ secretFile, ...settings }: S3Config): S3Settings {
  try {
    return { ...settings, secretAccessKey: readSecretFile(secretFile) };
  } catch (cause) {
    const problem = `${secretFile}: ${fileProblem(cause)} It must contain the S3 secret access key.`;
    throw configError([`files.s3.secretFile: ${problem}`], cause);
  }
}
