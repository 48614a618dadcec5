import { expect } from "chai";
import { builtInForks, type Fork } from "../../../../protocol/bsc/forks";
import { forksOf } from "../../../../relayer/config/finalityConfig";
import { RepricingWatch } from "../../../../relayer/layer2/sequencer/repricingWatch";
import { systemClock } from "../../../../runtime/systemClock";
import { listenForRpc, type Listening } from "../../../support/endpoints/loopback";

const DAY = 86_400;
const NOW = 1_900_000_000;
const KNOWN = { current: { activationTime: builtInForks(56n).at(-1)?.time } };

describe("RepricingWatch: hard forks during which the sequencer posts no gas limits", () => {
  let endpoint: Listening;
  let response: unknown;

  before(async () => {
    endpoint = await listenForRpc(async () => response ?? Promise.reject({ code: -32_601 }));
  });
  after(() => endpoint.stop());

  /** Returns whether a repricing is possible after each `eth_config` response. A missing response is an error. */
  async function risksAfter(responses: readonly unknown[], configured: readonly Fork[] = []): Promise<boolean[]> {
    const end = new AbortController();
    const risks: boolean[] = [];
    const sleep = async (): Promise<void> => {
      risks.push(watch.isPossible);
      response = responses[risks.length];
      if (risks.length === responses.length) end.abort();
    };
    const chain = { chainId: 56n, endpoints: [endpoint], requestTimeoutMs: 30_000, forks: forksOf(56n, configured) };
    const clock = { ...systemClock, now: () => 1_000 * NOW, sleep };
    const watch = new RepricingWatch(chain, { clock, emit: () => undefined });
    expect(watch.isPossible).to.equal(true);
    response = responses[0];
    await watch.run(end.signal);
    return risks;
  }

  it("sees a risk from the announcement of an unknown fork, through an outage and after its activation", async () => {
    const ahead = { ...KNOWN, next: { activationTime: NOW + DAY } };
    const active = { current: { activationTime: NOW - DAY } };
    expect(await risksAfter([KNOWN, ahead, undefined, active, KNOWN])).to.deep.equal([false, true, true, true, false]);
  });

  it("sees none if the endpoints do not support eth_config, or if a built-in fork was postponed", async () => {
    expect(await risksAfter([undefined])).to.deep.equal([false]);
    expect(await risksAfter([KNOWN], [{ name: "fermi", time: NOW + DAY }])).to.deep.equal([false]);
  });

  it("sees a risk until eight days after a fork that only the configuration lists", async () => {
    const riskWith = async (days: number) => (await risksAfter([KNOWN], [{ name: "Next", time: NOW + days * DAY }]))[0];
    expect([await riskWith(30), await riskWith(-7), await riskWith(-9)]).to.deep.equal([true, true, false]);
  });
});
