import { expect } from "chai";
import { id } from "ethers";
import type { FastifyInstance } from "fastify";
import { join } from "node:path";
import { buildApi } from "../../../relayer/app/api";
import { attestationRoutes } from "../../../relayer/cassini/attestor/attestationRoutes";
import { WAIT_LIMIT_MS, parseAttestations, parseRotations } from "../../../relayer/cassini/attestor/peerMessages";
import { createLog } from "../../../runtime/log/log";
import { Metrics } from "../../../runtime/metrics/metrics";
import { Readiness } from "../../../runtime/metrics/readiness";
import { Store } from "../../../relayer/store/store";
import { systemClock } from "../../../runtime/systemClock";
import { LANE, headerAt, messagesUpTo, testSigner } from "../../support/store/storeSamples";
import { temporaryFolder } from "../../support/temporaryFolder";
import { readStored } from "../../../relayer/app/status/messageStatus";
import { pruneAfterWindow } from "../../support/store/pruning";

const QUERY = "source=31337&target=31338";

describe("Relayer HTTP API", () => {
  let directory: string;
  let store: Store;
  let api: FastifyInstance;
  let readiness: Readiness;
  let now: number;
  const signer = testSigner("one");
  const log = createLog({ operator: "test", level: "silent" }, process.stdout);

  const get = async (url: string): Promise<{ readonly status: number; readonly body: Record<string, unknown> }> => {
    const response = await api.inject({ method: "GET", url });
    return { status: response.statusCode, body: response.json<Record<string, unknown>>() };
  };

  beforeEach(async () => {
    directory = temporaryFolder("relayer-api-");
    store = await Store.open({ sqlite: join(directory, "store.sqlite") });
    now = 1_000_000;
    readiness = new Readiness(
      [{ name: "chain 31337", toleranceMs: 1_000 }],
      { monotonic: () => now },
      { store: () => store.check() },
    );
    api = buildApi({
      metrics: new Metrics(),
      readiness: () => readiness.report(),
      log,
      routes: [(server) => attestationRoutes(server, { store, lanes: [LANE], clock: systemClock })],
    });
  });

  afterEach(async () => {
    await api.close();
    await store.close();
  });

  it("reports up to which point old messages and attestations were deleted, and the inspect command shows such a message as pruned", async () => {
    for (const seq of [1n, 2n, 3n]) {
      const header = headerAt(seq, seq, id(`acc ${seq}`));
      await store.blocks.record(LANE, { cursor: seq, messages: messagesUpTo(seq, seq), results: [], header });
      await store.attestations.sign(LANE, header, signer);
    }
    await pruneAfterWindow((time) => store.retention.pruneLane(LANE, { acknowledged: 3n, ackSeq: 0n, time }));
    const queries = [`messages?from=2`, `messages?from=3`, `attestations?after=1`, `attestations?after=2`];
    const responses = await Promise.all(queries.map((query) => get(`/${query}&${QUERY}`)));
    expect(responses.map(({ body }) => body.prunedThrough)).to.deep.equal(["2", undefined, "2", undefined]);
    expect(parseAttestations(responses[2]?.body)).to.have.length(1);

    const statusOf = async (seq: bigint) => (await readStored(store, LANE, seq)).status;
    expect(await statusOf(2n)).to.match(/pruned/);
    expect(await statusOf(4n)).not.to.match(/pruned/);
  });

  const wrong: readonly (readonly [string, string])[] = [
    ["/attestations?target=31338", "source"],
    [`/attestations?${QUERY}&after=-1`, "after"],
    [`/attestations?${QUERY}&after=0x10`, "after"],
    [`/attestations?${QUERY}&after=9223372036854775808`, "after"],
    [`/attestations?${QUERY}&waitMs=${WAIT_LIMIT_MS + 1}`, "waitMs"],
    [`/attestations?${QUERY}&signer=0x12`, "signer"],
    [`/attestations?${QUERY}&since=1`, "since"],
    [`/attestations?${QUERY}&after=1&after=2`, "after"],
    ["/rotations", "target"],
    [`/messages?${QUERY}&limit=257`, "limit"],
  ];
  for (const [url, parameter] of wrong) {
    it(`responds with 400 and identifies the invalid parameter "${parameter}" for ${url}`, async () => {
      const { status, body } = await get(url);
      expect(status).to.equal(400);
      expect(body.error).to.equal("BAD_REQUEST");
      expect(body.message).to.match(new RegExp(`^${parameter}: `));
    });
  }

  it("responds with UNKNOWN_LANE for a lane that it does not serve, and with 404 for an unknown path", async () => {
    expect((await get("/attestations?source=1&target=31338")).body.error).to.equal("UNKNOWN_LANE");
    expect((await get("/nothing")).status).to.equal(404);
  });

  it("serves the relayer's attestations after a given block, filtered by signer, in the format that peers parse", async () => {
    const signed = [];
    for (const block of [10n, 20n, 30n]) {
      signed.push(await store.attestations.sign(LANE, headerAt(block, block, id(`acc ${block}`)), signer));
    }
    const { status, body } = await get(`/attestations?${QUERY}&after=10`);
    expect(status).to.equal(200);
    expect(parseAttestations(body)).to.deep.equal(signed.slice(1));
    const other = await get(`/attestations?${QUERY}&signer=${testSigner("two").address}`);
    expect(other.body).to.deep.equal({ attestations: [] });
    expect(parseAttestations((await get(`/attestations?${QUERY}&signer=${signer.address}`)).body)).to.have.length(3);
  });

  it("returns an empty list when a long-poll request times out", async () => {
    expect((await get(`/attestations?${QUERY}&waitMs=30`)).body).to.deep.equal({ attestations: [] });
  });

  it("completes pending long-poll requests when the server closes", async () => {
    const waiting = get(`/attestations?${QUERY}&waitMs=${WAIT_LIMIT_MS}`);
    await api.ready();
    await api.close();
    expect((await waiting).body).to.deep.equal({ attestations: [] });
  });

  it("serves the signed signer set rotations after a given epoch", async () => {
    const target = { chainId: LANE.targetChainId, gateway: LANE.targetGateway.toLowerCase() };
    const rotation = { epoch: 2n, validUntil: 99n, signers: [signer.address] };
    const signed = await store.attestations.signRotation(target, rotation, signer);
    expect(parseRotations((await get("/rotations?target=31338")).body)).to.deep.equal([signed]);
    expect((await get("/rotations?target=31338&afterEpoch=2")).body).to.deep.equal({ rotations: [] });
  });

  it("serves messages in pages of at most 256", async () => {
    await store.blocks.record(LANE, { cursor: 9n, messages: messagesUpTo(300n), results: [], header: undefined });
    const page = async (query: string): Promise<readonly { readonly seq: string }[]> =>
      (await get(`/messages?${QUERY}${query}`)).body.messages as { readonly seq: string }[];
    expect(await page("")).to.have.length(256);
    const found = await page("&from=299&limit=9");
    expect(found.map(({ seq }) => seq)).to.deep.equal(["299", "300"]);
    expect(await page(`&from=${2n ** 63n - 1n}`)).to.deep.equal([]);
  });

  it("always responds with 200 on /health, and on /ready only if the chain was read successfully a short time ago", async () => {
    expect((await get("/health")).status).to.equal(200);
    const early = await get("/ready");
    expect(early.status).to.equal(503);
    expect(early.body).to.deep.equal({ ready: false, reasons: ["chain 31337: no success yet"] });
    readiness.succeeded("chain 31337");
    expect(await get("/ready")).to.deep.equal({ status: 200, body: { ready: true, reasons: [] } });
    now += 5_000;
    readiness.failed("chain 31337", "ENDPOINT_UNAVAILABLE");
    expect((await get("/ready")).body.reasons).to.deep.equal([
      "chain 31337: no success for 5 s (ENDPOINT_UNAVAILABLE)",
    ]);
  });

  it("responds with 503 and the reason on /ready while a readiness condition fails", async () => {
    const conditions = { store: () => store.check(), sequencer: () => Promise.reject(new Error("being recovered")) };
    readiness = new Readiness([], systemClock, conditions);
    expect(await get("/ready")).to.deep.equal({
      status: 503,
      body: { ready: false, reasons: ["sequencer: being recovered"] },
    });
  });

  it("serves metrics in the Prometheus text format", async () => {
    const response = await api.inject({ method: "GET", url: "/metrics" });
    expect(response.headers["content-type"]).to.match(/^text\/plain/);
    expect(response.body).to.include("relayer_headers_signed_total");
  });

  it("responds with 500 INTERNAL to an unexpected error, without revealing its details", async () => {
    await store.close();
    const { status, body } = await get(`/messages?${QUERY}`);
    expect(status).to.equal(500);
    expect(body.error).to.equal("INTERNAL");
    expect(JSON.stringify(body)).not.to.match(/sqlite|database/i);
    store = await Store.open({ sqlite: join(directory, "store.sqlite") });
  });
});
