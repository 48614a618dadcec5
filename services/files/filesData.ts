import { join } from "node:path";
import { plainFiles, rebuildable, type DataItem } from "../../runtime/backup/dataItems";
import type { FilesConfig } from "./filesConfig";
import { PARTIALS } from "./store/diskBucket";

/** Lists the file server's data for a backup. */
export function filesData({ directory, s3 }: FilesConfig): readonly DataItem[] {
  if (s3 === undefined) {
    // Blocks are copied last, so that the backup has the blocks of every file that its other folders refer to.
    return [plainFiles(directory), plainFiles(join(directory, "blocks")), rebuildable(join(directory, PARTIALS))];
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
    },
  ];
}
