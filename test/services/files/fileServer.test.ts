import { readdirSync, writeFileSync } from "node:fs";
import { get } from "node:http";
import { join } from "node:path";
import { expect } from "chai";
import { toBeHex } from "ethers";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { BLOCK_BYTES, digestOf } from "../../../protocol/files/cid";
import { MAX_BYTES, jsonFile } from "../../../protocol/files/scene";
import { fetchFile } from "../../../sdk/files/fetchFile";
import { anonymousClient } from "../../../runtime/http/client";
import { Allowance, LARGE_DOWNLOADS } from "../../../services/files/allowance";
import { buildFiles } from "../../../services/files/filesApi";
import { GRACE_MS } from "../../../services/files/pinning/space";
import { full, type Bucket } from "../../../services/files/store/bucket";
import { diskBucket } from "../../../services/files/store/diskBucket";
import { FileStore } from "../../../services/files/store/fileStore";
import { ALICE, BOB, CAROL, FileServerScene, codeOf, signal } from "../../support/fileServerScene";
import { temporaryFolder } from "../../support/temporaryFolder";
import { withoutJitter } from "../../support/withoutJitter";

const fileOf = (fill: string, size = 10_000): Buffer => Buffer.alloc(size, fill);
const ONE = fileOf("1");
const TWO = fileOf("2");
const THREE = fileOf("3");
const LARGE = fileOf("abcdefg", 2 * BLOCK_BYTES + 1);
const at = (x: number) => ({ parcel: [x, 0] }) as const;

describe("File server: storing the files of a virtual world's land parcels, creations and accounts", () => {
  let town = new FileServerScene();
  beforeEach(() => {
    town = new FileServerScene();
  });
  afterEach(() => town.stop());

  it("does not evict a file that another site has marked as its owner's since the last listing of their bucket", async () => {
    const bucket = diskBucket(temporaryFolder("shared-"));
    const owned = Buffer.alloc(100_000, 1);
    const listed = Buffer.alloc(100_000, 2);
    town.list(BOB, listed);
    const other = await town.start({ maxBytes: 150_000 }, { bucket });
    await other.refresh();
    town.list(ALICE, owned);
    const own = await town.start({ maxBytes: 150_000, owner: ALICE }, { bucket });
    expect(await own.put([owned], { account: ALICE })).to.equal("OK");
    expect(await other.statuses(owned)).to.deep.equal([200]);
    expect(await other.put([listed], { account: BOB })).to.equal("FULL");
    expect(await own.statuses(owned)).to.deep.equal([200]);
  });

  it("accepts only uploads that a land parcel, creation or account refers to on chain, even before they are indexed", async () => {
    const { put, url, statuses } = await town.start();
    const files = town.build(1, [ONE]);
    const creation = jsonFile({ kind: "model", name: "", description: "", model: fileIdOf(TWO) });
    town.creations.push({ id: "7", creator: BOB, cid: fileIdOf(creation).cid });
    town.list(BOB, LARGE);
    expect([await put([ONE], at(1)), await put(files, at(2)), await put([LARGE], { account: ALICE })]).to.deep.equal(
      Array(3).fill("NOT_NAMED"),
    );
    expect([
      await put(files, at(1)),
      await put([creation, TWO], { creation: 7n }),
      await put([LARGE], { account: BOB }),
    ]).to.deep.equal(Array(3).fill("OK"));
    const plain = async (named: Buffer, body: Buffer) =>
      (await fetch(`${url}/files/${fileIdOf(named).cid}`, { method: "PUT", body })).status;
    expect([
      await plain(ONE, ONE),
      await plain(THREE, THREE),
      await plain(ONE, TWO),
      await plain(ONE, ONE.subarray(1)),
    ]).to.deep.equal([200, 403, 422, 422]);
    expect(await statuses(ONE, TWO, LARGE, THREE)).to.deep.equal([200, 200, 200, 404]);
  });

  it("allows cross-origin reads and uploads, and serves an uploaded script only as a sandboxed download", async () => {
    const { put, url } = await town.start();
    const script = Buffer.from("alert(1)");
    town.list(BOB, script);
    await put([script], { account: BOB });
    const { cid } = fileIdOf(script);
    for (const path of [`/files/${cid}`, `/ipfs/${cid}`, `/torrents/${cid}`]) {
      const headers = Object.fromEntries((await fetch(url + path)).headers);
      expect(headers).to.include({
        "x-content-type-options": "nosniff",
        "access-control-allow-origin": "*",
      });
      expect(headers["content-disposition"]).to.match(/^attachment(; filename="\w+\.torrent")?$/);
      expect(headers["content-type"]).to.match(/^application\/(octet-stream|vnd.ipld.raw|x-bittorrent)$/);
      expect(headers["content-security-policy"]).to.match(/^sandbox;/);
    }
    for (const path of ["/grid", `/ipfs/${fileIdOf(ONE).cid}`, "/ipfs/nothing"]) {
      expect(Object.fromEntries((await fetch(url + path)).headers)).to.include({
        "access-control-allow-origin": "*",
        "cache-control": "no-store",
      });
    }
    expect(
      (await fetch(`${url}/files/${cid}`, { method: "OPTIONS" })).headers.get("access-control-allow-methods"),
    ).to.include("PUT");
  });

  it("still accepts a file whose size another parcel declared falsely, and gives it no eviction priority from that parcel", async () => {
    const { put, refresh, statuses } = await town.start({ maxBytes: 30_000 });
    await put(town.build(1, [], BOB, [{ ...fileIdOf(ONE), size: 1 }]), at(1));
    expect([await put([ONE], at(1)), await put(town.build(3, [ONE]), at(3))]).to.deep.equal(["WRONG_BYTES", "OK"]);
    await refresh();
    expect(await put(town.build(2, [fileOf("x", 20_000)]), at(2))).to.equal("OK");
    expect(await statuses(ONE)).to.deep.equal([404]);
  });

  it("divides a full disk among accounts by their COS stake, and splitting a stake across accounts gains nothing [FILES-6]", async () => {
    const shares = async (stakes: readonly (readonly [string, number])[]): Promise<number[]> => {
      town.listings = [];
      const { put, holds } = await town.start({ maxBytes: 100_000 });
      const owned = stakes.map(([account]) => Array.from({ length: 10 }, (_, each) => fileOf(`${account}${each}`)));
      for (const [place, [account, cos]] of stakes.entries()) {
        for (const file of owned[place]!) {
          town.list(account, file, cos);
          await put([file], { account });
        }
      }
      return owned.map((files) => holds(...files).filter(Boolean).length);
    };
    expect(
      await shares([
        [ALICE, 100],
        [BOB, 900],
      ]),
    ).to.deep.equal([1, 9]);
    expect(
      await shares([
        [ALICE, 50],
        [CAROL, 50],
        [BOB, 900],
      ]),
    ).to.deep.equal([0, 0, 10]);
  });

  it("evicts creations' files first when full, then files that accounts listed, then parcels' files, farthest from the center first", async () => {
    const { put, holds } = await town.start({ maxBytes: 29_000 });
    town.creations.push({ id: "7", creator: BOB, cid: fileIdOf(ONE).cid });
    town.list(BOB, TWO);
    await put([ONE], { creation: 7n });
    await put([TWO], { account: BOB });
    await put(town.build(5, [THREE]), at(5));
    expect(holds(ONE, TWO, THREE)).to.deep.equal([false, true, true]);
    await put(town.build(1, [fileOf("x", 20_000)]), at(1));
    expect([...holds(TWO, THREE), await put([TWO], { account: BOB })]).to.deep.equal([false, false, "FULL"]);
  });

  it("refuses new files while the disk is down to its reserve, and evicts nothing for them", async () => {
    let hasRoom = true;
    const { put, holds, statuses } = await town.start({}, { disk: { allows: async () => hasRoom } });
    for (const file of [ONE, TWO]) town.list(BOB, file);
    await put([ONE], { account: BOB });
    hasRoom = false;
    expect([await put([TWO], { account: BOB }), await put([ONE], { account: BOB })]).to.deep.equal(["FULL", "OK"]);
    expect([holds(ONE, TWO), await statuses(ONE)]).to.deep.equal([[true, false], [200]]);
    hasRoom = true;
    expect(await put([TWO], { account: BOB })).to.equal("OK");
  });

  it("allows 1 MiB per staked COS, and deletes the files seven days after the stake is withdrawn, even across a restart", async () => {
    const bucket = diskBucket(temporaryFolder("host-"));
    const first = await town.start({}, { bucket });
    for (const file of [ONE, LARGE]) town.list(BOB, file, 2);
    expect([await first.put([ONE], { account: BOB }), await first.put([LARGE], { account: BOB })]).to.deep.equal([
      "OK",
      "OVER_PLEDGE",
    ]);
    town.stakes.clear();
    town.now += 3_600_000;
    await first.refresh();
    const { refresh, holds } = await town.start({}, { bucket });
    for (const [passed, isHeld] of [
      [GRACE_MS - 3_600_000, true],
      [3_600_000, false],
    ] as const) {
      town.now += passed;
      await refresh();
      expect(holds(ONE)).to.deep.equal([isHeld]);
    }
  });

  it("throws DATA_TOO_NEW instead of opening or overwriting a catalog that a newer version has saved", async () => {
    const bucket = diskBucket(temporaryFolder("host-"));
    const running = await town.start({}, { bucket });
    const newer = Buffer.from('{"version":2,"shards":[]}');
    await bucket.put("state/catalog", newer);
    town.build(1, [ONE]);
    expect([await codeOf(running.refresh()), await codeOf(town.start({}, { bucket }))]).to.deep.equal([
      "DATA_TOO_NEW",
      "DATA_TOO_NEW",
    ]);
    expect(await bucket.get("state/catalog")).to.deep.equal(newer);
  });

  it("keeps one copy of a catalog that it cannot read, and then rebuilds the catalog from the indexer", async () => {
    const bucket = diskBucket(temporaryFolder("host-"));
    const unreadable = Buffer.from('\uFEFF{"version":1}', "utf16le");
    for (let start = 0; start < 2; start++) {
      await bucket.put("state/catalog", unreadable);
      await (await town.start({}, { bucket })).refresh();
    }
    const copies = (await bucket.list("state")).filter(({ name }) => name.startsWith("catalog-"));
    expect(await Promise.all(copies.map(({ name }) => bucket.get(`state/${name}`)))).to.deep.equal([unreadable]);
    expect(JSON.parse(`${await bucket.get("state/catalog")}`)).to.include({ version: 1 });
  });

  it("keeps the server owner's files regardless of what the indexer reports, until they are on its own denylist [FILES-7]", async () => {
    const bucket = diskBucket(temporaryFolder("host-"));
    const first = await town.start({ owner: ALICE }, { bucket });
    await first.put(town.build(1, [ONE]), at(1));
    await first.refresh();
    town.list(ALICE, TWO, 0);
    await first.put([TWO], { account: ALICE });
    town.parcels = [];
    town.listings = [];
    town.blocked = [digestOf(fileIdOf(TWO).cid)];
    const second = await town.start({ owner: ALICE, maxBytes: 0 }, { bucket });
    for (const passed of [0, GRACE_MS, GRACE_MS]) {
      town.now += passed;
      await second.refresh();
    }
    expect([await second.statuses(ONE, TWO), second.holds(ONE, TWO)]).to.deep.equal([
      [200, 410],
      [true, true],
    ]);
    const third = await town.start({ owner: ALICE, denylist: [fileIdOf(ONE).cid] }, { bucket });
    await third.refresh();
    expect(third.holds(ONE, TWO)).to.deep.equal([false, true]);
  });

  it("does not keep a buyer's files permanently if the server's owner sold the parcel and the indexer reports the sale late", async () => {
    const { put, refresh, holds } = await town.start({ owner: ALICE });
    town.build(1, []);
    await refresh();
    await put(town.build(1, [ONE]), at(1));
    for (const model of [TWO, THREE]) expect(await put(town.build(1, [model], BOB), at(1))).to.equal("OK");
    town.build(1, [], BOB);
    for (const passed of [60_000, GRACE_MS]) {
      town.now += passed;
      await refresh();
    }
    expect(holds(ONE, TWO, THREE)).to.deep.equal([true, false, false]);
  });

  it("responds with 410 for files of the server owner's blocked parcel, unless unblocked content also refers to them", async () => {
    const { put, refresh, statuses, holds } = await town.start({ owner: ALICE });
    const files = town.build(1, [ONE, TWO]);
    await put(files, at(1));
    await put(town.build(2, [TWO], BOB), at(2));
    await refresh();
    town.blocked = [toBeHex(101, 32)];
    await refresh();
    expect([await statuses(...files), holds(ONE)]).to.deep.equal([[410, 410, 200], [true]]);
    town.list(ALICE, ONE);
    expect(await put([ONE], { account: ALICE })).to.equal("OK");
    await refresh();
    expect(await statuses(...files)).to.deep.equal([410, 200, 200]);
  });

  it("deletes a blocked file, but keeps the IPFS blocks that it shares with an allowed file [FILES-8]", async () => {
    const { put, refresh, statuses, host, url } = await town.start();
    const lawful = LARGE.subarray(0, BLOCK_BYTES + 5);
    for (const file of [LARGE, lawful]) town.list(BOB, file);
    await put([LARGE, lawful], { account: BOB });
    town.blocked = [digestOf(fileIdOf(LARGE).cid)];
    await refresh();
    expect([...(await statuses(LARGE)), await put([LARGE], { account: BOB }), host.store.sizes.size]).to.deep.equal([
      410,
      "BLOCKED",
      3,
    ]);
    expect(await codeOf(fetchFile({ origins: [url] }, fileIdOf(LARGE)))).to.equal("BLOCKED");
    expect(lawful.equals(await fetchFile({ origins: [url] }, fileIdOf(lawful)))).to.equal(true);
  });

  it("hides a blocked or denylisted parcel even after it is rebuilt, and deletes the files that only it refers to", async () => {
    const { put, refresh, grid, holds, url } = await town.start({ denylist: ["3,0"] });
    for (const [x, models] of [
      [1, [ONE, TWO]],
      [2, [TWO]],
    ] as const) {
      await put(town.build(x, models), at(x));
    }
    expect(await put(town.build(3, []), at(3))).to.equal("BLOCKED");
    await refresh();
    town.now += 60_000;
    town.blocked = [toBeHex(101, 32)];
    town.parcels[0] = { ...town.parcels[0]!, scene: undefined, isBlocked: true };
    await refresh();
    expect([...holds(ONE, TWO), await put(town.build(1, [THREE]), at(1))]).to.deep.equal([false, true, "BLOCKED"]);
    expect((await grid()).map(({ name, scene, isBlocked }) => [name, scene !== undefined, isBlocked])).to.deep.equal([
      ["Place 2", true, false],
      [undefined, false, true],
      [undefined, false, true],
    ]);
    expect(await (await fetch(`${url}/file-server`)).json()).to.deep.include({ denylist: ["3,0"] });
  });

  it("frees space if the disk fills before the configured limit, and does not serve a partly written file [FILES-9]", async () => {
    const disk = diskBucket(temporaryFolder("host-"));
    const put: Bucket["put"] = async (path, bytes) => {
      const used = (await disk.list("blocks")).reduce((sum, { size }) => sum + size, bytes.length);
      return used > 1_100_000 ? Promise.reject(full("")) : disk.put(path, bytes);
    };
    const first = await town.start({}, { bucket: { ...disk, put } });
    const max = fileOf("x", 1_000_000);
    for (const file of [LARGE, max]) town.list(BOB, file);
    expect(await first.put([LARGE], { account: BOB })).to.equal("FULL");
    expect(await (await town.start({}, { bucket: disk })).statuses(LARGE)).to.deep.equal([404]);
    expect(await first.put([max], { account: BOB })).to.equal("OK");
  });

  for (const written of [0, 1, 3]) {
    it(`serves nothing of an upload that a crash interrupts after ${written} of 4 blocks, and reclaims its space`, async () => {
      const folder = temporaryFolder("host-");
      const file = fileIdOf(LARGE);
      const disk = diskBucket(folder);
      const kept = () => readdirSync(folder, { recursive: true }).join();
      town.list(BOB, LARGE);
      await new Promise((killed, reject) => {
        let left = written;
        const put: Bucket["put"] = (path, bytes) => {
          if (left-- > 0) return disk.put(path, bytes);
          writeFileSync(join(folder, "partial/half"), bytes.subarray(1));
          return new Promise(() => killed(undefined));
        };
        const started = town.start({}, { bucket: { ...disk, put } });
        started.then(async ({ host }) => (await host.admit(file, { account: BOB }))(LARGE)).catch(reject);
      });
      const { host, url, refresh } = await town.start({}, { bucket: diskBucket(folder) });
      for (const path of ["files", "ipfs", "torrents"]) {
        expect((await fetch(`${url}/${path}/${file.cid}`)).status).to.equal(404);
      }
      expect([host.store.sizes.size, kept().includes("half")]).to.deep.equal([written, false]);
      for (const passed of [0, GRACE_MS]) {
        town.now += passed;
        await refresh();
      }
      expect([host.store.used, kept().includes("baf")]).to.deep.equal([0, false]);
    });
  }

  it("does not return a file's IPFS root block as its content, or omit a block from its size records, if an upload ends during a read", async () => {
    const disk = diskBucket(temporaryFolder("host-"));
    const late: Pick<Bucket, "get" | "sizeOf"> = {
      get: (path) => disk.get(path).finally(() => store.put(blocksOf(LARGE))),
      sizeOf: (path) => disk.sizeOf(path).finally(() => store.put(blocksOf(ONE))),
    };
    const store = new FileStore({ ...disk, ...late });
    expect(await store.leavesOf(fileIdOf(LARGE).cid)).to.equal(undefined);
    await store.sizeOf(fileIdOf(ONE).cid);
    expect([...store.sizes.keys()]).to.include.members([fileIdOf(LARGE).cid, fileIdOf(ONE).cid]);
  });

  it("does not rescan its storage when an already stored file is uploaded again", async () => {
    const disk = diskBucket(temporaryFolder("host-"));
    let lists = 0;
    const list: Bucket["list"] = (folder) => disk.list(folder).finally(() => lists++);
    const { host, put } = await town.start({}, { bucket: { ...disk, list } });
    await put(town.build(1, [ONE]), at(1));
    await host.seed(signal);
    lists = 0;
    expect(await put([ONE], at(1))).to.equal("OK");
    await host.seed(signal);
    expect(lists).to.equal(0);
  });

  it("copies a creation's metadata from a peer even if an attacker lists that file with a false size", async () => {
    const first = await town.start();
    town.creations.push({ id: "7", creator: BOB, cid: fileIdOf(ONE).cid });
    await first.put([ONE], { creation: 7n });
    town.list(CAROL, TWO);
    town.listings.push({ account: CAROL, cid: fileIdOf(ONE).cid, size: MAX_BYTES.json });
    const { host, refresh, holds } = await town.start({ peers: [first.url] });
    await refresh();
    await host.exchange(signal);
    expect(holds(ONE)).to.deep.equal([true]);
  });

  it("mirrors parcels' files from a peer, and serves them after a restart while that peer and the indexer are down", async () => {
    const first = await town.start();
    const bucket = diskBucket(temporaryFolder("host-"));
    const files = town.build(1, [ONE, LARGE]);
    await first.put(files, at(1));
    const liar = await town.serve((_request, response) => response.end("lie"));
    const second = await town.start({ peers: [liar, first.url] }, { bucket });
    await second.refresh();
    await second.host.exchange(signal);
    expect(await (await fetch(`${second.url}/files/${fileIdOf(ONE).cid}/servers`)).json()).to.deep.include({
      isHere: true,
      peers: [liar, first.url],
    });
    await first.kill();
    town.isIndexerDead = true;
    const again = await town.start({}, { bucket });
    town.now += 2 * GRACE_MS;
    await codeOf(again.refresh());
    expect([await again.statuses(...files), (await again.grid())[0]?.name]).to.deep.equal([[200, 200, 200], "Place 1"]);

    const site = await town.start({ peers: [liar, again.url] });
    await site.kill();
    expect((await site.grid())[0]?.name).to.equal("Place 1");
    expect(LARGE.equals(await fetchFile({ origins: [site.url] }, fileIdOf(LARGE)))).to.equal(true);
  });

  it("retries a missing file from peers with exponential backoff", async () => {
    let asked = 0;
    const { host, refresh } = await town.start({
      peers: [await town.serve((_request, response) => response.writeHead(404).end(`${asked++}`))],
    });
    town.list(BOB, ONE);
    await refresh();
    const pauses: number[] = [];
    for (const passed of [0, 1_000, 4_000, 10_000]) {
      town.now += passed;
      pauses.push(await withoutJitter(() => host.exchange(signal)));
    }
    expect([pauses, asked, host.status().missing]).to.deep.equal([[5_000, 4_000, 10_000, 20_000], 3, 1]);
  });

  it("uploads only the server owner's files to a peer that lacks them", async () => {
    const site = await town.start();
    const home = await town.start({ owner: ALICE, peers: [site.url] });
    await home.put(town.build(1, [ONE]), at(1));
    await home.put(town.build(2, [TWO], BOB), at(2));
    await home.refresh();
    await home.host.exchange(signal);
    expect(await site.statuses(ONE, TWO)).to.deep.equal([200, 404]);
  });

  for (const route of ["files", "ipfs"]) {
    it(`enforces a client's rate limit on concurrent requests for /${route}`, async () => {
      const { host } = await town.start({ requestsPerSecond: 1 });
      const leaf = fileOf("x", 1_000_000);
      await host.store.put(blocksOf(leaf));
      const app = buildFiles(host);
      const url = `/${route}/${fileIdOf(leaf).cid}`;
      const responses = await Promise.all(Array.from({ length: 30 }, () => app.inject(url)));
      expect(responses.filter(({ statusCode }) => statusCode === 200).length).to.be.within(1, 6);
    });
  }

  const ACROSS_BLOCKS = `bytes=${BLOCK_BYTES - 1}-${BLOCK_BYTES}`;
  async function serveRanges() {
    const { host } = await town.start({ requestsPerSecond: 1 });
    await host.store.put(blocksOf(LARGE));
    const app = buildFiles(host);
    const url = `/files/${fileIdOf(LARGE).cid}`;
    return { host, statusOf: async (range: string) => (await app.inject({ url, headers: { range } })).statusCode };
  }

  it("charges a range request against the rate limit for every block that it touches", async () => {
    const { statusOf } = await serveRanges();
    const statuses = [] as number[];
    for (let count = 0; count < 4; count++) statuses.push(await statusOf(ACROSS_BLOCKS));
    expect(statuses).to.deep.equal([206, 206, 206, 429]);
  });

  it("applies the limit on concurrent large downloads to a range request only if it spans several IPFS blocks", async () => {
    const { host, statusOf } = await serveRanges();
    for (let count = 0; count < LARGE_DOWNLOADS.perClient; count++) {
      host.allowance.startDownload(anonymousClient("127.0.0.1"), () => undefined);
    }
    expect([await statusOf(ACROSS_BLOCKS), await statusOf(`bytes=0-${BLOCK_BYTES - 1}`)]).to.deep.equal([503, 206]);
  });

  it("responds with 431 to an oversized request instead of serving it from a peer", async () => {
    const { url } = await town.start({ peers: [await town.serve((_request, response) => response.end(ONE))] });
    const path = `/ipfs/${fileIdOf(ONE).cid}?`.padEnd(2 ** 14 - 70, "x");
    const status = await new Promise((resolve) => get(url + path, (response) => resolve(response.resume().statusCode)));
    expect(status).to.equal(431);
  });

  it("rejects uploads with BUSY at its memory limit, but interrupts a larger upload to admit a smaller one from another IP address", async () => {
    const allowance = new Allowance(50, { monotonic: () => 0 });
    const interrupted = [] as string[];
    const upload = (ip: string, size: number, done = Promise.resolve()) =>
      codeOf(
        allowance.uploading(
          anonymousClient(ip),
          size,
          () => done,
          () => interrupted.push(ip),
        ),
      );
    for (const ip of "abcdef") void upload(ip, 2 ** 26, new Promise(() => undefined));
    expect([await upload("a", 1), await upload("g", 2 ** 26), interrupted]).to.deep.equal(["BUSY", "BUSY", []]);
    expect([await upload("g", 2 ** 25), interrupted]).to.deep.equal(["OK", ["a"]]);
  });
});
