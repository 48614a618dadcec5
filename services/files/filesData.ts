import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { plainFiles, rebuildable, type DataItem } from "../../runtime/backup/dataItems";
import { unlessMissing } from "../../runtime/files/unlessMissing";
import type { FilesConfig } from "./filesConfig";
import { openBucket } from "./openBucket";
import { storedCatalog } from "./pinning/catalog";
import { PARTIALS } from "./store/diskBucket";

/** Lists the file server's data. */
export function filesData(config: FilesConfig): readonly DataItem[] {
  const { directory, s3 } = config;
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
  // A bucket's name is either its URL's path or the first label of its host.
  const { protocol, host, pathname } = new URL(s3.url);
  const [label, ...domain] = host.split(".");
  const path = pathname.replace(/^\/+|\/+$/g, "");
  const [bucket, endpoint] = path === "" ? [label, domain.join(".")] : [path, host];
  const sync = `aws s3 sync --endpoint-url ${protocol}//${endpoint} --region ${s3.region}`;
  return [
    {
      title: `the S3 bucket ${bucket}`,
      backupCommand: `${sync} s3://${bucket} bucket-backup`,
      restoreCommand: `${sync} bucket-backup s3://${bucket}`,
      // The file server reports an outage itself.
      check: async () => storedCatalog(await openBucket(config, { error: () => undefined })),
    },
  ];
}
