import { expect } from "chai";
import type { FilesConfig } from "../../../services/files/filesConfig";
import { openBucket } from "../../../services/files/openBucket";
import { probeBucket } from "../../../services/files/store/probeBucket";
import { S3Store } from "../../../services/files/store/s3Store";
import { codeOf } from "../../support/expectError";
import { s3ConfigIn, startStandIn, type StandIn } from "../../support/store/s3";
import { temporaryFolder } from "../../support/temporaryFolder";

const BYTES = Buffer.from("a player's file");
const LISTING = "<ListBucketResult><IsTruncated>false</IsTruncated>";
const entryOf = (key: string, size: string): string =>
  `<Contents><Key>${key}</Key><LastModified>2027-01-01T00:00:00Z</LastModified><Size>${size}</Size></Contents>`;

describe("S3Store", () => {
  let standIn: StandIn;
  let store: S3Store;

  beforeEach(async () => {
    standIn = await startStandIn();
    store = new S3Store(standIn.settings);
  });
  afterEach(() => standIn.stop());

  /** Lets a proxy answer the requests with these methods in the store's place. */
  function answer(methods: RegExp, status: number, body: string): void {
    standIn.proxy = ({ method = "" }, response) =>
      methods.test(method) && Boolean(response.writeHead(status, { etag: '"5f3a-61b"' }).end(body));
  }

  for (const [status, body] of [
    [404, "404 page not found"],
    [404, ""],
    [200, "<html>We are back soon.</html>"],
    [200, ""],
  ] as const) {
    it(`throws STORE_UNAVAILABLE for every request that a proxy answers with ${status} "${body}"`, async () => {
      await store.put("blocks/a", BYTES);
      answer(/./, status, body);
      const requests = [
        () => store.put("blocks/b", BYTES),
        () => store.get("blocks/a"),
        () => store.sizeOf("blocks/a"),
        () => store.list("blocks"),
        () => store.delete("blocks/a"),
      ];
      for (const request of requests) expect(await codeOf(request()), `${request}`).to.equal("STORE_UNAVAILABLE");
    });
  }

  it("does not confirm a write that was acknowledged and not stored, even if an older version exists", async () => {
    await store.put("state/a", Buffer.alloc(BYTES.length));
    answer(/PUT/, 200, "");
    for (const path of ["state/a", "state/b"]) {
      expect(await codeOf(store.put(path, BYTES))).to.equal("STORE_UNAVAILABLE");
    }
  });

  it("rejects a listing that is cut off, lacks its continuation, or has a malformed or foreign entry", async () => {
    for (const body of [
      LISTING + entryOf("blocks/a", "1"),
      "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>",
      `${LISTING}${entryOf("blocks/a", "many")}</ListBucketResult>`,
      `${LISTING}${entryOf("other/a", "1")}</ListBucketResult>`,
    ]) {
      answer(/GET/, 200, body);
      expect(await codeOf(store.list("blocks")), body).to.equal("STORE_UNAVAILABLE");
    }
  });

  it("works if ETags are not the hashes of the objects", async () => {
    standIn.hasOpaqueEtags = true;
    await store.put("blocks/ab", Buffer.alloc(1));
    await store.put("blocks/a", BYTES);
    expect(await store.get("blocks/a")).to.deep.equal(BYTES);
  });

  it("works behind a proxy that changes Accept-Encoding", async () => {
    standIn.proxy = ({ headers }) => {
      headers["accept-encoding"] += ",gzip(gfe)";
      return false;
    };
    await store.put("blocks/a", BYTES);
    expect(standIn.objects.get("blocks/a")).to.deep.equal(BYTES);
  });

  it("retries after a reset connection and after a response that breaks off", async () => {
    let count = 0;
    standIn.proxy = (request, response) => {
      count += 1;
      if (count === 1) request.socket.destroy();
      if (count === 3) response.writeHead(200, { "content-length": 99 }).write("a", () => response.destroy());
      return count === 1 || count === 3;
    };
    await store.put("blocks/a", BYTES);
    expect([await store.get("blocks/a"), count]).to.deep.equal([BYTES, 4]);
  });

  it("keeps its objects in the folder that its URL names, and lists only those", async () => {
    await store.put("blocks/outside", BYTES);
    const inFolder = new S3Store({ ...standIn.settings, url: `${standIn.settings.url}/my sites/a&b/` });
    await inFolder.put("blocks/a", BYTES);
    expect(standIn.objects).to.have.all.keys("blocks/outside", "my sites/a&b/blocks/a");
    expect((await inFolder.list("blocks")).map(({ name }) => name)).to.deep.equal(["a"]);
  });

  describe("probeBucket", () => {
    it("passes for a working store, and leaves no object", async () => {
      await probeBucket(store);
      expect(standIn.objects.size).to.equal(0);
    });

    it("fails if the store denies writing or deleting, ignores a deletion, or lists nothing", async () => {
      const denied = "<Error><Code>AccessDenied</Code></Error>";
      const listsNothing: StandIn["proxy"] = ({ url = "" }, response) =>
        url.includes("list-type") && Boolean(response.end(`${LISTING}</ListBucketResult>`));
      for (const breakStore of [
        () => answer(/PUT/, 403, denied),
        () => answer(/DELETE/, 403, denied),
        () => answer(/DELETE/, 204, ""),
        () => Object.assign(standIn, { proxy: listsNothing }),
      ]) {
        breakStore();
        expect(await codeOf(probeBucket(store)), `${breakStore}`).to.equal("STORE_UNAVAILABLE");
      }
    });

    it("keeps a file server from starting with a URL without a bucket, or with a wrong secret", async () => {
      for (const changed of [{ url: new URL(standIn.settings.url).origin }, { secretAccessKey: "wrong" }]) {
        const s3 = s3ConfigIn(temporaryFolder("s3-"), { ...standIn.settings, ...changed });
        const opening = openBucket({ s3 } as FilesConfig, { error: () => undefined });
        expect(await codeOf(opening)).to.equal("STORE_UNAVAILABLE");
      }
    });
  });
});
