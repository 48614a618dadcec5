import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { toBeHex } from "ethers";
import { HOUR_MS } from "../../protocol/durations";
import { fileIdOf } from "../../protocol/files/blocks";
import { diskBucket } from "../../services/files/store/diskBucket";
import { FileServerScene, signal } from "../../test/support/fileServerScene";
import { temporaryFolder } from "../../test/support/temporaryFolder";
import { costOf } from "./costs";
import type { Fixture, Row } from "./row";

const FILES_PER_ACCOUNT = 20;
const REQUESTS = 10;
const BLOCK_BYTES = 4_096;
const BUDGET = { longestStepMs: 50 };

/** The entries of a route, which the web server passes on to the file server. */
const routes = (...names: readonly string[]): readonly string[] =>
  names.flatMap((name) => [`files ${name}`, `web ${name}`]);

/** A file server that is full of listed files, behind a web server. */
export const fullFileServer: Fixture = {
  usual: 5_000,
  unit: "files",
  async run({ size, seed, measure }) {
    const scene = new FileServerScene();
    await using cleanup = new AsyncDisposableStack();
    cleanup.defer(() => scene.stop());
    const folder = temporaryFolder("files-");
    const bytesOf = (number: number): Buffer => Buffer.from(`file ${seed} ${number}`.padEnd(2_000));
    const accountOf = (number: number): string => toBeHex(1 + Math.floor(number / FILES_PER_ACCOUNT), 20);
    mkdirSync(join(folder, "blocks"));
    for (let number = 0; number < size + 2 * REQUESTS; number++) {
      // The accounts that upload have larger stakes, so that their files displace others.
      scene.list(accountOf(number), bytesOf(number), number < size ? 1 + (number % 997) : 1_000_000);
      if (number < size) writeFileSync(join(folder, "blocks", fileIdOf(bytesOf(number)).cid), bytesOf(number));
    }
    scene.listings.reverse();
    const site = await scene.start(
      { maxBytes: size * BLOCK_BYTES, requestsPerSecond: 1_000 },
      { bucket: diskBucket(folder) },
    );
    const lists = { parcels: [], creations: [], listings: scene.listings };
    Object.assign(site.host.ports.indexer, { lists: async () => lists });
    await site.refresh();

    const measureRequests = (row: Omit<Row, "growth">, request: (at: number) => Promise<Response>): Promise<void> =>
      measure({ ...row, growth: "flat", budget: BUDGET }, () =>
        costOf(async () => {
          for (let at = 0; at < REQUESTS; at++) {
            scene.now += 60_000;
            const response = await request(at);
            const text = await response.text();
            if (!response.ok) throw new Error(text);
          }
        }),
      );
    const upload = (number: number, query: string): Promise<Response> =>
      fetch(`${site.url}/files/${fileIdOf(bytesOf(number)).cid}${query}`, {
        method: "PUT",
        body: Uint8Array.from(bytesOf(number)),
      });
    await measureRequests({ name: "an upload that evicts a file", covers: routes("PUT /files/*") }, (at) =>
      upload(size + at, `?account=${accountOf(size + at)}`),
    );
    await measureRequests({ name: "an upload without a hint" }, (at) => upload(size + REQUESTS + at, ""));
    for (const route of ["/files/*", "/ipfs/*", "/torrents/*", "/files/*/servers", "/file-server", "/grid"]) {
      const path = route.replace("*", fileIdOf(bytesOf(size)).cid).replace("/grid", "/grid?x=0&y=0&radius=9");
      await measureRequests({ name: `GET ${route}`, covers: routes(`GET ${route}`) }, () =>
        fetch(site.url + path, { headers: { accept: route === "/ipfs/*" ? "application/vnd.ipld.raw" : "*/*" } }),
      );
    }
    await site.refresh();
    await measure({ name: "the timers after an upload", growth: "flat", budget: BUDGET }, async () => {
      await upload(size, `?account=${accountOf(size)}`);
      scene.now += 60_000;
      return costOf(() =>
        Promise.all([site.host.refresh(signal, false), site.host.seed(signal), site.host.exchange(signal)]),
      );
    });
    scene.now += HOUR_MS;
    // The pauses between these grow with the number of files, so that their share of the server's time stays the same.
    await measure(
      { name: "reading the catalog, listing the bucket and sweeping", growth: "linear", budget: BUDGET },
      () => costOf(site.refresh),
    );
  },
};
