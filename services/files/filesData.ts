import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { plainFiles, rebuildable, type DataItem } from "../../runtime/backup/dataItems";
import { unlessMissing } from "../../runtime/files/unlessMissing";
import type { ServiceStorage } from "../site/serviceStorage";
import { remoteBucket } from "./bucketBackup";
import type { FilesConfig } from "./filesConfig";
import { openS3 } from "./openBucket";
import { storedCatalog } from "./pinning/catalog";
import { PARTIALS } from "./store/diskBucket";

/** The files are copied last, so that a backup has every file that the other services refer to. */
export const STORAGE: ServiceStorage<FilesConfig> = { data: filesData, backupOrder: 1 };

/** Lists the file server's data. */
export function filesData({ directory, s3 }: FilesConfig): readonly DataItem[] {
  if (s3 === undefined) {
    // Opening the directory as a bucket would delete its partial files.
    const check = () => storedCatalog({ get: (path) => unlessMissing(readFile(join(directory, path))) });
    // Blocks are copied last, so that the backup has the blocks of every file that its other folders refer to.
    return [
      { ...plainFiles(directory), check },
      plainFiles(join(directory, "blocks")),
      rebuildable(join(directory, PARTIALS)),
    ];
  }
  const store = remoteBucket(`the S3 bucket ${s3.url}`, () => openS3(s3));
  return [{ store, check: async () => storedCatalog(await openS3(s3)) }];
}
