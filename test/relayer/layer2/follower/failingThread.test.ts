import { expect } from "chai";
import type { FollowerEvent } from "../../../../relayer/layer2/follower/followerEvents";
import { KzgThreads } from "../../../../relayer/layer2/kzg/kzgThreads";
import { RollupRunner, type RollupDeps } from "../../../../relayer/layer2/runFollower";
import type { SignatureRecovery } from "../../../../relayer/layer2/signatures/signatureBatch";
import { Store } from "../../../../relayer/store/store";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import type { Clock } from "../../../../runtime/ports";
import { systemClock } from "../../../../runtime/systemClock";
import { startInProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { crypto } from "../../../support/layer2/ledger";
import { openScene } from "../../../support/layer2/lies";
import { until } from "../../../support/until";

const CHAIN_ID = 31_337n;
const POLL_MS = 10;

const recoverHere: SignatureRecovery["recover"] = async (items) =>
  items.map(({ digest, signature }) => crypto.recover(digest, signature));

/** Runs a follower of a rollup with three batches, calls `meanwhile`, and waits until the follower has caught up. */
async function follow(
  deps: Pick<RollupDeps, "recovery" | "clock" | "emit" | "beforeBatch">,
  meanwhile?: (runner: RollupRunner) => Promise<void>,
): Promise<void> {
  const { fixture, layer2 } = await openScene();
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
    blobProver: new KzgThreads(1),
    peers: () => [],
    ...deps,
  });
  const end = new AbortController();
  const running = runner.run(end.signal);
  try {
    await meanwhile?.(runner);
    await until("the follower has caught up", () => runner.node?.replica.at.hash === layer2.latest.hash);
  } finally {
    end.abort();
    await running;
    await store.close();
    await endpoint.stop();
  }
}

describe("Follower: signature verification thread", () => {
  it("reports each thread failure, and applies the batch only after its signatures have been verified [WORK-5]", async () => {
    const failure = new Error("the thread has ended");
    let failuresLeft = 2;
    const recovery: SignatureRecovery = {
      recover: async (items) => {
        if (failuresLeft === 0) return recoverHere(items);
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
    await follow({ recovery, clock: systemClock, emit });
    // Batch 3 is the first with signed transactions.
    expect(steps).to.deep.equal(["applied 1", "applied 2", "node: thread", "node: thread", "applied 3"]);
  });

  it("counts as failing while the thread hangs, but not while a long step keeps applying batches", async () => {
    let now = 0;
    const clock: Clock = { ...systemClock, monotonic: () => now };
    const beforeBatch = async (): Promise<undefined> => {
      now += 9_000;
    };
    let resume: (() => void) | undefined;
    const recovery: SignatureRecovery = {
      recover: async (items) => {
        if (resume === undefined) {
          await new Promise<void>((resolve) => {
            resume = resolve;
          });
        }
        return recoverHere(items);
      },
    };
    await follow({ recovery, clock, beforeBatch, emit: () => undefined }, async (runner) => {
      await until("the thread has a job", () => resume !== undefined);
      try {
        expect(runner.isFailing).to.equal(false);
        now += 1_000;
        expect(runner.isFailing).to.equal(true);
      } finally {
        resume?.();
      }
      await until("the follower works again", () => !runner.isFailing);
    });
  });
});
