import { expect } from "chai";
import type { FollowerEvent } from "../../../../relayer/layer2/follower/followerEvents";
import { KzgThreads } from "../../../../relayer/layer2/kzg/kzgThreads";
import { RollupRunner } from "../../../../relayer/layer2/runFollower";
import type { SignatureRecovery } from "../../../../relayer/layer2/signatures/signatureBatch";
import { Store } from "../../../../relayer/store/store";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import { systemClock as clock } from "../../../../runtime/systemClock";
import { startInProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { crypto } from "../../../support/layer2/ledger";
import { openScene } from "../../../support/layer2/lies";
import { until } from "../../../support/until";

const CHAIN_ID = 31_337n;
const POLL_MS = 10;

describe("Follower: signature verification thread", () => {
  it("reports each thread failure, and applies the batch only after its signatures have been verified [WORK-5]", async () => {
    const { fixture, layer2 } = await openScene();
    const failure = new Error("the thread has ended");
    let failuresLeft = 2;
    const recovery: SignatureRecovery = {
      recover: async (items) => {
        if (failuresLeft === 0) return items.map(({ digest, signature }) => crypto.recover(digest, signature));
        failuresLeft -= 1;
        throw failure;
      },
    };
    const steps: string[] = [];
    const emit = (event: FollowerEvent): void => {
      if (event.kind === "batch_applied") steps.push(`applied ${event.number}`);
      if (event.kind === "batch_invalid") steps.push("invalid");
      if (event.kind === "failed") steps.push(`${event.part}: ${event.error === failure ? "thread" : event.error}`);
    };
    const endpoint = await startInProcessEndpoint();
    const store = await Store.open({ sqlite: ":memory:" });
    const runner = new RollupRunner({
      rollup: { chainId: CHAIN_ID, rollup: (await fixture.rollup.getAddress()).toLowerCase() },
      gateway: await fixture.gateway.getAddress(),
      startBlock: fixture.beginning.blockNumber,
      pollMs: POLL_MS,
      reader: new EndpointQuorum({ chainId: CHAIN_ID, endpoints: [endpoint.url], quorum: 1, finality: "latest" }),
      store,
      crypto,
      recovery,
      blobProver: new KzgThreads(1),
      clock,
      emit,
      peers: () => [],
    });
    const end = new AbortController();
    const running = runner.run(end.signal);
    try {
      await until("the follower has caught up", () => runner.node?.replica.at.hash === layer2.latest.hash, {
        details: () => steps.join(),
      });
    } finally {
      end.abort();
      await running;
      await store.close();
      await endpoint.stop();
    }
    // Batch 3 is the first with signed transactions.
    expect(steps).to.deep.equal(["applied 1", "applied 2", "node: thread", "node: thread", "applied 3"]);
  });
});
