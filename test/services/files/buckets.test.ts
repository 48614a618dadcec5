import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { expect } from "chai";
import { blocksOf } from "../../../protocol/files/blocks";
import type { Bucket } from "../../../services/files/store/bucket";
import { diskBucket } from "../../../services/files/store/diskBucket";
import { FileStore } from "../../../services/files/store/fileStore";
import { s3Bucket } from "../../../services/files/store/s3Bucket";
import { temporaryFolder } from "../../support/temporaryFolder";

/** With `S3_URL`, `S3_KEY` and `S3_SECRET` a real store takes the place of the stand-in. */
const { S3_URL, S3_KEY = "site", S3_SECRET = "secret" } = process.env;
/** One more than a page of a list. */
const MANY = S3_URL === undefined ? 3 : 1_001;
const LOG = { error: () => undefined };

/** Serves the bucket `bucket`, with lists in pages of two. */
function standIn(): Server {
  const objects = new Map<string, Buffer>();
  return createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(`${request.url}`, "http://store");
    const key = pathname.slice("/bucket/".length);
    if (!request.headers.authorization?.includes(`Credential=${S3_KEY}/`)) return response.writeHead(403).end();
    if (!pathname.startsWith("/bucket/")) {
      return response.writeHead(404).end("<Error><Code>NoSuchBucket</Code></Error>");
    }
    if (key === "") {
      const from = Number(searchParams.get("continuation-token"));
      const found = [...objects].filter(([name]) => name.startsWith(`${searchParams.get("prefix")}`)).slice(from);
      const time = `<LastModified>${new Date().toISOString()}</LastModified>`;
      const page = found
        .slice(0, 2)
        .map(([name, { length }]) => `<Contents><Key>${name}</Key>${time}<Size>${length}</Size></Contents>`);
      const next = `<NextContinuationToken>${from + 2}</NextContinuationToken>`;
      return response.end(`<IsTruncated>${found.length > 2}</IsTruncated>${next}${page.join("")}`);
    }
    if (request.method === "PUT") objects.set(key, await buffer(request));
    if (request.method === "DELETE") objects.delete(key);
    if (request.method === "PUT" || request.method === "DELETE") return response.end();
    const bytes = objects.get(key);
    return response.writeHead(bytes ? 200 : 404, { "content-length": bytes?.length ?? 0 }).end(bytes);
  });
}

describe("Bucket and FileStore: disk and S3 storage", () => {
  const server = standIn();
  let url = "";
  const s3 = (changed = {}): Bucket =>
    s3Bucket({ url, region: "us-east-1", accessKeyId: S3_KEY, secretAccessKey: S3_SECRET, ...changed }, LOG);

  before(async () => {
    await once(server.listen(0, "127.0.0.1"), "listening");
    url = S3_URL ?? `http://127.0.0.1:${(server.address() as AddressInfo).port}/bucket`;
  });
  after(() => server.close().closeAllConnections());

  for (const [name, open] of Object.entries({ disk: () => diskBucket(temporaryFolder("bucket-")), S3: s3 })) {
    it(`writes, reads, lists and deletes objects in ${name} storage`, async () => {
      const bucket = open();
      const folder = randomUUID();
      const read = async (path: string) => [await bucket.sizeOf(path), (await bucket.get(path))?.toString()];
      expect(await bucket.list(folder)).to.deep.equal([]);
      const names = Array.from({ length: MANY }, (_, at) => `${at}`);
      for (const each of names) await bucket.put(`${folder}/${each}`, Buffer.from("one"));
      await bucket.put(`${folder}2/other`, Buffer.from("one"));
      await bucket.put(`${folder}/0`, Buffer.from("other"));
      const found = await bucket.list(folder);
      expect(found.map((each) => each.name)).to.have.members(names);
      expect(found.reduce((sum, { size }) => sum + size, 0)).to.equal(3 * MANY + 2);
      expect(found.filter(({ writtenAt }) => !(writtenAt > 0))).to.deep.equal([]);
      expect(await read(`${folder}/0`)).to.deep.equal([5, "other"]);
      for (const each of ["0", "0"]) await bucket.delete(`${folder}/${each}`);
      expect(await read(`${folder}/0`)).to.deep.equal([undefined, undefined]);
    });
  }

  it("throws STORE_UNAVAILABLE for wrong S3 credentials or a missing bucket, instead of listing it as empty", async () => {
    for (const changed of [{ accessKeyId: "stranger" }, { url: `${url}-missing` }]) {
      const error = await s3(changed)
        .list("blocks")
        .catch((thrown: unknown) => thrown);
      expect(error).to.include({ code: "STORE_UNAVAILABLE" });
    }
  });

  it("shares files, their total size and deletions between two sites that use the same S3 bucket", async () => {
    let now = 0;
    const [one, other] = [s3(), s3()].map((bucket) => new FileStore(bucket, { monotonic: () => now }));
    const before = await other!.used();
    const blocks = blocksOf(Buffer.alloc(1_500_000, randomUUID()));
    const [leaf, , root] = blocks.map(({ cid }) => cid);
    await one!.put(blocks);
    now += 60_000;
    expect(await other!.used()).to.equal(before + 1_500_000 + 4_096);
    expect(await other!.leavesOf(root!)).to.have.lengthOf(2);
    await one!.delete([...(await one!.used().then(() => one!.sizes.keys()))]);
    expect([await other!.block(leaf!), await other!.leavesOf(leaf!)]).to.deep.equal([undefined, undefined]);
  });

  it("deletes a block whose stored bytes do not match its CID, instead of serving it [FILES-10]", async () => {
    const store = new FileStore(s3(), { monotonic: () => 0 });
    const blocks = blocksOf(Buffer.from("a listed board"));
    const { cid } = blocks[0]!;
    await store.put(blocks);
    await store.bucket.put(`blocks/${cid}`, Buffer.from("a losing board"));
    expect([await store.block(cid), await store.sizeOf(cid)]).to.deep.equal([undefined, undefined]);
  });
});
