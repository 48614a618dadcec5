import { expect } from "chai";
import { hexlify, id } from "ethers";
import type { FastifyInstance } from "fastify";
import { rm, writeFile } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { buildApi } from "../../../../relayer/app/api";
import { RelayerError } from "../../../../runtime/errors";
import { KeySigner } from "../../../../runtime/config/keystore";
import { createLog } from "../../../../runtime/log/log";
import { Metrics } from "../../../../runtime/metrics/metrics";
import { NodePeer } from "../../../../relayer/layer2/peers/nodePeer";
import { nodeRoutes } from "../../../../relayer/layer2/peers/nodeRoutes";
import { SnapshotFiles } from "../../../../relayer/layer2/follower/snapshots/snapshotFiles";
import { NODE_PAGE, type RollupProgress } from "../../../../relayer/layer2/follower/nodeMessages";
import { Store } from "../../../../relayer/store/store";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { until } from "../../../support/until";

const ROLLUP = { chainId: 31_337n, rollup: `0x${"ab".repeat(20)}` };
const ELSEWHERE = { ...ROLLUP, rollup: `0x${"cd".repeat(20)}` };
const QUEUED = NODE_PAGE + 2;

describe("Rollup follower's HTTP routes for peers", () => {
  const signal = new AbortController().signal;
  const signer = new KeySigner(id("a certifier"));
  const stranger = new KeySigner(id("another certifier"));
  let directory: string;
  let store: Store;
  let app: FastifyInstance;
  let peer: NodePeer;
  let progress: RollupProgress | undefined;

  before(async () => {
    directory = temporaryFolder("node-routes-");
    store = await Store.open({ sqlite: ":memory:" });
    const entries = Array.from({ length: QUEUED }, (_, i) => [BigInt(i), Uint8Array.of(i >> 8, i & 255)] as const);
    await store.rollup.keepEntries(ROLLUP, new Map(entries), 9n);
    await store.rollup.keepEntries(ELSEWHERE, new Map([[9_999n, Uint8Array.of(1)]]), 9n);
    for (const number of [3n, 1n, 2n]) {
      await store.rollup.sign(ROLLUP, { batchHash: id(`batch ${number}`), number, epoch: 1n }, signer);
    }
    const foreign = { batchHash: id("batch 2"), number: 2n, epoch: 1n };
    const signature = stranger.signCertificate(foreign, ROLLUP);
    await store.rollup.collect(ROLLUP, [{ ...foreign, signer: stranger.address.toLowerCase(), signature }]);
    app = buildApi({
      metrics: new Metrics(),
      readiness: () => Promise.resolve({ ready: true, reasons: [] }),
      log: createLog({ operator: "node", level: "silent" }, process.stdout),
      routes: [
        (server) =>
          nodeRoutes(server, {
            rollup: ROLLUP,
            store,
            snapshots: new SnapshotFiles(directory, 3_600n),
            progress: async () => progress,
          }),
      ],
    });
    await app.listen({ host: "127.0.0.1", port: 0 });
    peer = new NodePeer(`http://127.0.0.1:${(app.server.address() as AddressInfo).port}`);
  });
  after(async () => {
    await app?.close();
    await store?.close();
  });

  const get = (url: string) => app.inject({ method: "GET", url });

  it("serves only its own certificates after a given batch number, in ascending order", async () => {
    const all = await peer.certificates({ after: 0n }, signal);
    expect(all.map(({ number }) => number)).to.deep.equal([1n, 2n, 3n]);
    expect(new Set(all.map((each) => each.signer.toLowerCase()))).to.deep.equal(
      new Set([signer.address.toLowerCase()]),
    );
    const certificate = { batchHash: id("batch 3"), number: 3n, epoch: 1n };
    expect(await peer.certificates({ after: 2n }, signal)).to.deep.equal([
      { ...certificate, signer: signer.address, signature: signer.signCertificate(certificate, ROLLUP) },
    ]);
    expect(await peer.certificates({ after: 3n }, signal)).to.deep.equal([]);
  });

  it("serves the stored L1 queue entries of its own rollup, one page at a time", async () => {
    const first = await peer.entries({ from: 0n, limit: NODE_PAGE }, signal);
    expect(first.size).to.equal(NODE_PAGE);
    const rest = await peer.entries({ from: BigInt(NODE_PAGE), limit: NODE_PAGE }, signal);
    expect([...rest].map(([number, entry]) => [number, hexlify(entry)])).to.deep.equal([
      [256n, "0x0100"],
      [257n, "0x0101"],
    ]);
    expect([...(await peer.entries({ from: 5n, limit: 1 }, signal)).keys()]).to.deep.equal([5n]);
    expect((await peer.entries({ from: 2n ** 63n - 1n, limit: 1 }, signal)).size).to.equal(0);
  });

  it("serves its newest snapshot byte for byte, and responds with 404 NO_SNAPSHOT if it has none", async () => {
    const none = await get("/rollup/snapshot");
    expect([none.statusCode, none.json<{ error: string }>().error]).to.deep.equal([404, "NO_SNAPSHOT"]);
    const failure = await peer.snapshot(signal).catch((error: unknown) => error);
    expect(failure).to.be.instanceOf(RelayerError).and.include({ code: "ENDPOINT_UNAVAILABLE" });

    const newest = new Uint8Array(200_000).map((_, i) => i % 251);
    await writeFile(join(directory, `9-${id("nine")}.snapshot`), Uint8Array.of(1));
    await writeFile(join(directory, `10-${id("ten")}.snapshot`), newest);
    await writeFile(join(directory, "11-unfinished.snapshot.tmp"), Uint8Array.of(2));
    const chunks: Uint8Array[] = [];
    for await (const chunk of await peer.snapshot(signal)) chunks.push(chunk);
    expect(Buffer.concat(chunks).equals(newest)).to.equal(true);
  });

  it("opens a snapshot file only when a client starts to read it", async () => {
    const path = join(directory, `12-${id("twelve")}.snapshot`);
    await writeFile(path, Uint8Array.of(1));
    const newest = (await new SnapshotFiles(directory, 3_600n).newest()) as AsyncIterable<Uint8Array>;
    await rm(path);
    const read = async (): Promise<void> => {
      for await (const _ of newest);
    };
    const failure = await read().catch((error: unknown) => error);
    expect(failure).to.include({ code: "ENOENT" });
    expect((await app.inject({ method: "HEAD", url: "/rollup/snapshot" })).statusCode).to.equal(404);
  });

  it("responds with TOO_MANY_REQUESTS to a ninth concurrent snapshot download from one IP address", async () => {
    // More than the buffers at both ends hold.
    await writeFile(join(directory, `13-${id("thirteen")}.snapshot`), new Uint8Array(32 * 1_048_576));
    const given = await Promise.all(Array.from({ length: 8 }, () => peer.snapshot(signal)));
    expect((await get("/rollup/snapshot")).json<{ error: string }>().error).to.equal("TOO_MANY_REQUESTS");
    for (const snapshot of given) for await (const _ of snapshot) break;
    // The server notices a moment later that the clients have gone.
    const isGiven = async (): Promise<boolean> => {
      const { ok, body } = await fetch(`${peer.publicUrl}/rollup/snapshot`);
      await body?.cancel();
      return ok;
    };
    await until("the server serves a snapshot again", isGiven);
  });

  for (const [url, why] of [
    ["/rollup/entries", "L1 queue entries without a start index"],
    ["/rollup/entries?from=-1", "L1 queue entries with a negative start index"],
    ["/rollup/entries?from=0&limit=0", "L1 queue entries with a limit of zero"],
    [`/rollup/entries?from=0&limit=${NODE_PAGE + 1}`, "L1 queue entries with a limit above the maximum page size"],
    ["/rollup/entries?from=0&to=9", "L1 queue entries with an unknown parameter"],
    [`/rollup/certificates?after=${1n << 64n}`, "certificates after a batch number that exceeds 64 bits"],
    ["/rollup/certificates?after=1&own=false", "other validators' certificates (own=false)"],
  ] as const) {
    it(`responds with 400 to a request for ${why}`, async () => {
      expect((await get(url)).statusCode).to.equal(400);
    });
  }

  it("serves its latest, executed, final and invalid batch numbers, and NOT_FOLLOWED before its first sync", async () => {
    expect((await get("/rollup/progress")).json<{ error: string }>().error).to.equal("NOT_FOLLOWED");
    progress = { latest: 9n, executed: 7n, final: 3n, invalidBatch: undefined };
    expect((await get("/rollup/progress")).json()).to.deep.equal({ latest: "9", executed: "7", final: "3" });
    progress = { ...progress, invalidBatch: 8n };
    expect((await get("/rollup/progress")).json<{ invalidBatch: string }>().invalidBatch).to.equal("8");
  });
});
