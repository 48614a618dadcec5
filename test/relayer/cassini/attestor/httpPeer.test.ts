import { expect } from "chai";
import { id } from "ethers";
import type { FastifyInstance } from "fastify";
import { join } from "node:path";
import { buildApi } from "../../../../relayer/app/api";
import { attestationRoutes } from "../../../../relayer/cassini/attestor/attestationRoutes";
import { HttpPeer } from "../../../../relayer/cassini/attestor/httpPeer";
import { RelayerError } from "../../../../runtime/errors";
import { createLog } from "../../../../runtime/log/log";
import { Metrics } from "../../../../runtime/metrics/metrics";
import { Store } from "../../../../relayer/store/store";
import { systemClock } from "../../../../runtime/systemClock";
import { LANE, headerAt, testSigner } from "../../../support/store/storeSamples";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { listen } from "../../../support/endpoints/loopback";

const QUERY = { source: LANE.sourceChainId, target: LANE.targetChainId, after: 0n, waitMs: 20_000 };

describe("HttpPeer", () => {
  let store: Store;
  let api: FastifyInstance;
  let peer: HttpPeer;
  const { signal } = new AbortController();
  const signer = testSigner("one");

  const rejected = async (promise: Promise<unknown>): Promise<unknown> =>
    promise.then(
      () => expect.fail("it was not refused"),
      (error: unknown) => error,
    );

  beforeEach(async () => {
    store = await Store.open({ sqlite: join(temporaryFolder("relayer-peer-"), "store.sqlite") });
    api = buildApi({
      metrics: new Metrics(),
      readiness: async () => ({ ready: true, reasons: [] }),
      log: createLog({ operator: "test", level: "silent" }, process.stdout),
      routes: [(server) => attestationRoutes(server, { store, lanes: [LANE], clock: systemClock })],
    });
    peer = new HttpPeer(await api.listen({ host: "127.0.0.1", port: 0 }));
  });

  afterEach(async () => {
    await api.close();
    await store.close();
  });

  it("fetches a peer's attestations unchanged, and long-polls until a new one is signed", async () => {
    const waiting = peer.attestations(QUERY, signal);
    const signed = await store.attestations.sign(LANE, headerAt(10n, 3n, id("acc")), signer);
    expect(await waiting).to.deep.equal([signed]);
    expect(await peer.attestations({ ...QUERY, signer: signer.address }, signal)).to.deep.equal([signed]);
    expect(await peer.attestations({ ...QUERY, after: 10n, waitMs: 0 }, signal)).to.deep.equal([]);
  });

  it("fetches a peer's signed signer set rotations unchanged", async () => {
    const target = { chainId: LANE.targetChainId, gateway: LANE.targetGateway.toLowerCase() };
    const rotation = { epoch: 2n, validUntil: 99n, signers: [signer.address] };
    const signed = await store.attestations.signRotation(target, rotation, signer);
    expect(await peer.rotations({ target: target.chainId, afterEpoch: 1n }, signal)).to.deep.equal([signed]);
  });

  it("throws ENDPOINT_UNAVAILABLE with the peer's URL if the peer is unreachable", async () => {
    await api.close();
    const error = await rejected(peer.attestations(QUERY, signal));
    expect(error).to.be.instanceOf(RelayerError);
    expect((error as RelayerError).code).to.equal("ENDPOINT_UNAVAILABLE");
    expect((error as RelayerError).context.peer).to.equal(peer.publicUrl);
  });

  it("rejects with the abort signal's reason when a request is aborted", async () => {
    const controller = new AbortController();
    const reason = new Error("enough");
    const waiting = rejected(peer.attestations(QUERY, controller.signal));
    controller.abort(reason);
    expect(await waiting).to.equal(reason);
  });

  const responses: readonly (readonly [string, string])[] = [
    ["is not JSON", "<html>"],
    ["has no attestations list", "{}"],
    [
      "has a JSON number where a decimal string is expected",
      JSON.stringify({ attestations: [{ header: { source: 1 } }] }),
    ],
    ["exceeds the maximum response size", `{"attestations":[],"more":"${"x".repeat(1_100_000)}"}`],
  ];
  for (const [what, body] of responses) {
    it(`rejects a response that ${what}`, async () => {
      const liar = await listen((_request, response) => response.end(body));
      await rejected(new HttpPeer(liar.url).attestations(QUERY, signal)).finally(liar.stop);
    });
  }
});
