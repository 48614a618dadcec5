import { expect } from "chai";
import { network } from "hardhat";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import { listenForRpc, type RpcCall } from "../../../support/endpoints/loopback";
import { ManualClock } from "../../../support/manualClock";
import { FACTS, GATEWAY, LANE_VIEW, POLL_MS } from "./watchedChain";

const SWEEP_MS = 24_000;
const LIE = "0x0bad";
const TRUTH = "0x600d";
const { signal } = new AbortController();

describe("ViewCache: confirming a view", () => {
  let clock: ManualClock;
  let servers: Awaited<ReturnType<typeof listenForRpc>>[];

  beforeEach(() => {
    clock = new ManualClock();
    servers = [];
  });
  afterEach(() => Promise.all(servers.map((server) => server.stop())));

  /** Starts a provider for each function, and returns a function that reads a view through all of them. */
  async function viewThrough(...providers: readonly (() => string)[]): Promise<() => Promise<string>> {
    for (const respond of providers) {
      const serve = async ({ method, params }: RpcCall): Promise<unknown> =>
        method === "eth_call" ? respond() : network.provider.send(method, [...params]);
      servers.push(await listenForRpc(serve));
    }
    const endpoints = servers.map(({ url }) => url);
    const polling = { pollMs: POLL_MS, facts: () => FACTS, clock };
    const reader = new EndpointQuorum({
      chainId: 31_337n,
      endpoints,
      quorum: 1,
      finality: "latest",
      penaltyMs: 0,
      polling,
    });
    return () => reader.cachedCall(GATEWAY, LANE_VIEW, signal);
  }

  /** Reads a view once per sweep, and returns the results. */
  async function sweeps(view: () => Promise<string>, count: number): Promise<readonly string[]> {
    const results: string[] = [];
    while (results.length < count) {
      results.push(await view());
      await clock.advance(SWEEP_MS);
    }
    return results;
  }

  it("does not let a provider confirm its own response while the other one is unavailable", async () => {
    let isDown = true;
    const honest = (): string => (isDown ? "unavailable" : TRUTH);
    const view = await viewThrough(() => LIE, honest);
    expect(await sweeps(view, 2)).to.deep.equal([LIE, LIE]);
    isDown = false;
    expect(await sweeps(view, 2)).to.include(TRUTH);
  });

  it("keeps a response that the only provider has repeated", async () => {
    let calls = 0;
    const view = await viewThrough(() => {
      calls += 1;
      return TRUTH;
    });
    await sweeps(view, 10);
    expect(calls).to.be.within(2, 3);
  });
});
