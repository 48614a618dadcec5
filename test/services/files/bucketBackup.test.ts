import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { DataItem } from "../../../runtime/backup/dataItems";
import { restoreBackup } from "../../../runtime/backup/restoreBackup";
import { remoteBucket } from "../../../services/files/bucketBackup";
import { S3Store } from "../../../services/files/store/s3Store";
import { BACKUP, backUp } from "../../support/backups";
import { codeOf } from "../../support/expectError";
import { startStandIn, type StandIn } from "../../support/store/s3";
import { temporaryFolder } from "../../support/temporaryFolder";

const OBJECTS = new Map([
  ["state/catalog", Buffer.from("a catalog")],
  ["own/a", Buffer.alloc(0)],
  ...Array.from({ length: 17 }, (_, at) => [`blocks/${at}`, Buffer.of(at)] as const),
]);

describe("Backup and restore of an S3 bucket", () => {
  let standIn: StandIn;
  let items: readonly DataItem[];
  let config: string;

  beforeEach(async () => {
    standIn = await startStandIn();
    for (const [key, bytes] of OBJECTS) standIn.objects.set(key, bytes);
    items = [{ store: remoteBucket("the bucket", async () => new S3Store(standIn.settings)) }];
    config = join(temporaryFolder("site-"), "site.yaml");
    writeFileSync(config, "stake: 1");
  });
  afterEach(() => standIn.stop());

  const backUpBucket = () => backUp({ program: "site", config, items, notes: [] });
  const restore = (file: string, keepExisting = false) =>
    restoreBackup(file, { ...BACKUP, program: "site", config, keepExisting, itemsOf: async () => items });

  it("restores the file server's objects into an empty or partly restored bucket, and no others", async () => {
    standIn.objects.set("backups/old", Buffer.of(1));
    const file = await backUpBucket();
    standIn.objects.clear();
    await restore(file);
    expect(standIn.objects).to.deep.equal(OBJECTS);
    standIn.objects.delete("blocks/3");
    await restore(file);
    expect(standIn.objects).to.deep.equal(OBJECTS);
  });

  it("throws RESTORE_REFUSED and writes nothing if an object differs from the backup's", async () => {
    const file = await backUpBucket();
    standIn.objects.clear();
    standIn.objects.set("state/catalog", Buffer.from("a newer one"));
    expect(await codeOf(restore(file))).to.equal("RESTORE_REFUSED");
    expect([...standIn.objects.values()].map(String)).to.deep.equal(["a newer one"]);
  });

  it("restores with an edited configuration only with --keep-existing, and leaves that file alone", async () => {
    const file = await backUpBucket();
    standIn.objects.clear();
    writeFileSync(config, "stake: 2");
    expect(await codeOf(restore(file))).to.equal("RESTORE_REFUSED");
    await restore(file, true);
    expect([standIn.objects, readFileSync(config, "utf8")]).to.deep.equal([OBJECTS, "stake: 2"]);
  });

  it("skips an object that is deleted during the backup", async () => {
    standIn.proxy = ({ url = "" }) => {
      if (url.endsWith("blocks/3")) standIn.objects.delete("blocks/3");
      return false;
    };
    const file = await backUpBucket();
    standIn.objects.clear();
    await restore(file);
    expect(standIn.objects.size).to.equal(OBJECTS.size - 1);
  });

  it("throws BACKUP_FAILED if a listed object cannot be read", async () => {
    for (const body of ["Not found", "<Error><Code>NoSuchKey</Code></Error>"]) {
      standIn.proxy = ({ url = "" }, response) =>
        url.endsWith("blocks/3") && Boolean(response.writeHead(404).end(body));
      expect(await codeOf(backUpBucket()), body).to.equal("BACKUP_FAILED");
    }
  });
});
