import { mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { network } from "hardhat";
import { deploy, type Deployment } from "../../../../deploy/deployment";
import { factsOf } from "../../../../relayer/app/polling";
import type { CassiniChain } from "../../../../relayer/cassini/cassiniRun";
import { opposite } from "../../../../relayer/cassini/lane";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import type { PollingOptions } from "../../../../runtime/chain/facts/headReader";
import type { TxManager } from "../../../../runtime/ports";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../../support/endpoints/inProcessEndpoint";
import { RequestCounter } from "../../../support/endpoints/requestCounter";
import { ManualClock } from "../../../support/manualClock";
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
/** The number of times that loops on the real clock read the simulated one before each has had its turn. */
const READINGS = 20;

class CountingClock extends ManualClock {
  readings = 0;

  override monotonic(): number {
    this.readings += 1;
    return super.monotonic();
  }
}

describe("RPC load while the network is idle", () => {
  let deployment: Deployment;
  let endpoint: InProcessEndpoint;
  let clock: CountingClock;
  let counter: RequestCounter;

  before(async () => {
    const { delegation, registry } = await homeParameters();
    // Nothing is due during the test.
    const slow = { delegation: { ...delegation!, epochSeconds: DAY }, registry: { ...registry!, renewAfter: DAY } };
    deployment = await deploy(await optionsFor(await homeParameters(slow)));
    await startValidators(deployment);
    endpoint = await startInProcessEndpoint();
  });
  beforeEach(() => {
    clock = new CountingClock();
    counter = new RequestCounter((_, method, params) => network.provider.send(method, [...params]));
  });
  afterEach(() => counter.stop());
  after(() => endpoint.stop());

  const addressOf = (name: Name): string => deployment.deploymentFile.contracts[name]?.address as string;
  const reading = (contracts: Parameters<typeof factsOf>[0], pace: Partial<PollingOptions>) => ({
    ...({ chainId: 31_337n, endpoints: [endpoint.url], quorum: 1, finality: "latest", hedgeMs: 60_000 } as const),
    polling: { pollMs: 450, facts: () => factsOf(contracts), clock, ...pace },
  });

  /** Lets one poll pass, with a new block. */
  async function poll(pollMs: number): Promise<void> {
    await mine();
    await clock.advance(pollMs);
    await counter.untilQuiet();
  }

  /** Returns the requests per minute in a second window, which should be a multiple of the process's period. */
  async function perMinute(pollMs: number, windowMs: number, afterPoll?: () => Promise<void>): Promise<number> {
    for (let time = -windowMs; time < windowMs; time += pollMs) {
      if (time === 0) counter.requests = 0;
      await poll(pollMs);
      await afterPoll?.();
    }
    return (counter.requests * 60_000) / windowMs;
  }

  it("stays within 25 calls per minute on the home chain for a relayer that is attestor and deliverer", async () => {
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
      pollMs: 450,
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
    const reader = new EndpointQuorum(reading(contracts, { turn: () => 0 }));
    const chains = new Map<bigint, CassiniChain>([
      [31_337n, { ...chain, reader }],
      [REMOTE_CHAIN, { ...chain, reader: remote }],
    ]);
    const authority = { chainId: 31_337n, ...contracts };
    await operator.start({ lanes: [lane, opposite(lane)], chains, peers: () => [], authority, clock }, "defaults");
    try {
      expect(await perMinute(450, 72_000)).to.be.within(15, 25);
      expect(operator.events.filter(({ kind }) => kind === "failed")).to.deep.equal([]);
    } finally {
      await operator.close();
    }
  });

  it("stays within 4 calls per second for the sequencer and its follower", async () => {
    const layer2 = await startLayer2(deployment, reading({ rollup: addressOf("Rollup") }, { maxPeriodMs: 3_600 }));
    try {
      const requests = await perMinute(450, 18_000, async () => {
        const { readings } = clock;
        await until("the loops have had their turns", () => clock.readings >= readings + READINGS);
      });
      // On BSC, votes save two of three hints (`headReader.test.ts`), and a block costs as much.
      expect(requests / 60 - 2 / 3 / 0.45).to.be.within(1, 4);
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
        if (!ok) await poll(1_000);
        return ok;
      });
      expect((await perMinute(1_000, 40_000)) / 60).to.be.within(1, 3);
      expect(indexer.warnings).to.deep.equal([]);
    } finally {
      await indexer.stop();
    }
  });
});
