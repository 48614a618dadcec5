import { setTimeout as delay } from "node:timers/promises";
import { mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { deploy, type Deployment } from "../../../../deploy/deployment";
import { factsOf } from "../../../../relayer/app/polling";
import type { CassiniChain } from "../../../../relayer/cassini/cassiniRun";
import { opposite } from "../../../../relayer/cassini/lane";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import type { Clock, TxManager } from "../../../../runtime/ports";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import {
  REMOTE_CHAIN,
  REMOTE_GATEWAY,
  homeParameters,
  optionsFor,
  startValidators,
} from "../../../support/scenes/deployment";
import { startLayer2 } from "../../../support/scenes/layer2";
import { Operator, epochOf } from "../../../support/scenes/operators";
import { runIndexer } from "../../../support/scenes/runningIndexer";
import { until } from "../../../support/until";
import { FakeChain } from "../../../relayer/cassini/support/fakeChain";

type Name = keyof Deployment["deploymentFile"]["contracts"];

const DAY = 86_400n;
/** Polls that are counted: a multiple of each process's period. */
const POLLS = 40;
/** Readings of the clock in a poll, by which each loop has had its turns. */
const READINGS = 40;

/** A clock that only the test moves. Loops may run on any other one: the count of calls depends on this one alone. */
class PollClock implements Clock {
  private time = 0;
  private readings = 0;
  private readonly sleepers = new Set<{ readonly due: number; readonly wake: () => void }>();

  now = (): number => Date.now();

  monotonic(): number {
    this.readings += 1;
    return this.time;
  }

  sleep(milliseconds: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.sleepers.delete(sleeper);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      const sleeper = { due: this.time + milliseconds, wake };
      this.sleepers.add(sleeper);
      if (signal.aborted) wake();
      else signal.addEventListener("abort", wake);
    });
  }

  /** Moves on; resolves when the loops on this clock sleep again, or if there are none, when others have read it. */
  async advance(milliseconds: number): Promise<void> {
    const sleepers = this.sleepers.size;
    const readings = this.readings;
    this.time += milliseconds;
    for (const { due, wake } of this.sleepers) if (due <= this.time) wake();
    await delay(1);
    await until("the loops have had their turns", () =>
      sleepers > 0 ? this.sleepers.size >= sleepers : this.readings >= readings + READINGS,
    );
  }
}

describe("RPC load while the network is idle", () => {
  let deployment: Deployment;
  let endpoint: InProcessEndpoint;
  let clock: PollClock;
  let calls = 0;

  before(async () => {
    const { delegation, registry } = await homeParameters();
    // Nothing is due during the test.
    const slow = { delegation: { ...delegation!, epochSeconds: DAY }, registry: { ...registry!, renewAfter: DAY } };
    deployment = await deploy(await optionsFor(await homeParameters(slow)));
    await startValidators(deployment);
    endpoint = await startInProcessEndpoint((_, result) => {
      calls += 1;
      return result;
    });
  });
  beforeEach(() => {
    clock = new PollClock();
  });
  after(() => endpoint.stop());

  const addressOf = (name: Name): string => deployment.deploymentFile.contracts[name]?.address as string;
  const reading = (contracts: Parameters<typeof factsOf>[0], maxPeriodMs = Infinity) => ({
    ...({ chainId: 31_337n, endpoints: [endpoint.url], quorum: 1, finality: "latest", hedgeMs: 60_000 } as const),
    polling: { pollMs: 450, facts: () => factsOf(contracts), maxPeriodMs, clock },
  });

  /** Counts the calls of `POLLS` polls with a block each, after half as many that let the start's news pass. */
  async function count(pollMs: number): Promise<number> {
    for (let poll = -POLLS / 2; poll < POLLS; poll++) {
      if (poll === 0) calls = 0;
      await mine();
      await clock.advance(pollMs);
    }
    return calls;
  }

  /** Calls in a second on BSC, where votes save two of three hints (`headReader.test.ts`), and a block costs as much. */
  const onBsc = async (): Promise<number> => ((await count(450)) - (2 * POLLS) / 3) / (0.45 * POLLS);

  it("stays within 3 calls per second for a relayer that is attestor and deliverer", async () => {
    const lane = {
      sourceChainId: 31_337n,
      sourceGateway: addressOf("Gateway"),
      targetChainId: REMOTE_CHAIN,
      targetGateway: REMOTE_GATEWAY,
    };
    const txManager: TxManager = {
      address: REMOTE_GATEWAY,
      recover: async (signal) => signal,
      submit: () => expect.fail("nothing is due"),
    };
    const chain = {
      startBlock: BigInt(deployment.deploymentFile.contracts.Gateway?.block ?? 0),
      pollMs: 5,
      payout: txManager.address,
      txManager,
    };
    const operator = new Operator("one");
    const remote = new FakeChain(opposite(lane), epochOf(1n, ["one"]));
    remote.settle();
    const contracts = {
      gateway: lane.sourceGateway,
      registry: addressOf("ValidatorRegistry"),
      liveness: addressOf("Liveness"),
    };
    const reader = new EndpointQuorum(reading(contracts));
    const chains = new Map<bigint, CassiniChain>([
      [31_337n, { ...chain, reader }],
      [REMOTE_CHAIN, { ...chain, reader: remote }],
    ]);
    const authority = { chainId: 31_337n, ...contracts };
    await operator.start({ lanes: [lane, opposite(lane)], chains, peers: () => [], authority }, { rotationMs: 5 });
    try {
      expect(await onBsc()).to.be.within(1, 3);
      expect(operator.events.filter(({ kind }) => kind === "failed")).to.deep.equal([]);
    } finally {
      await operator.close();
    }
  });

  it("stays within 4 calls per second for the sequencer and its follower", async () => {
    const layer2 = await startLayer2(deployment, reading({ rollup: addressOf("Rollup") }, 3_600));
    try {
      expect(await onBsc()).to.be.within(1, 4);
    } finally {
      await layer2.stop();
    }
  });

  it("stays within 3 calls per second for the indexer", async () => {
    const chains = [
      { name: "home", deploymentFile: deployment.deploymentFile, rpcUrls: [endpoint.url], finality: "latest" },
    ];
    const indexer = await runIndexer(chains, { pollMs: 1_000 }, clock);
    try {
      await until("the indexer serves the validators", async () => {
        const { ok } = await indexer.request("/validators");
        if (!ok) await clock.advance(1_000);
        return ok;
      });
      expect((await count(1_000)) / POLLS).to.be.within(1, 3);
      expect(indexer.warnings).to.deep.equal([]);
    } finally {
      await indexer.stop();
    }
  });
});
