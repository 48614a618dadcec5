import { expect } from "chai";
import { ContractRevert, isRetriable } from "../../../../runtime/errors";
import { EndpointPool, type Endpoint } from "../../../../runtime/chain/endpoints/endpointPool";
import { EndpointQuorum } from "../../../../runtime/chain/endpointQuorum";
import { startCannedEndpoint } from "../../../support/endpoints/cannedEndpoint";

const CHAIN_ID = 56n;
const { signal } = new AbortController();
/** Longer than any answer takes: no second endpoint is asked because the first one is slow. */
const HEDGE_MS = 60_000;

describe("EndpointPool: requests that need only one response", () => {
  /** The outcome of a request to endpoints of these operators, each of which reverts or answers. */
  async function told(responses: readonly (readonly [operator: string, response: string | ContractRevert])[]) {
    const endpoints = responses.map(([operator], index) => ({ url: `http://127.0.0.1:${index + 1}`, operator }));
    const pool = new EndpointPool({ chainId: CHAIN_ID, endpoints, hedgeMs: HEDGE_MS });
    const asked: string[] = [];
    const ask = async (endpoint: Endpoint): Promise<string> => {
      asked.push(endpoint.operator);
      const response = responses[pool.endpoints.indexOf(endpoint)]?.[1];
      if (typeof response !== "string") throw response ?? new Error("it was not to be asked");
      return response;
    };
    return { result: await pool.first(ask, signal).catch((error: unknown) => error), asked };
  }

  const revert = new ContractRevert("0xdeadbeef", "reverted");

  it("ignores a revert that only one RPC provider reports if another provider returns a result", async () => {
    expect(
      await told([
        ["one", revert],
        ["one", revert],
        ["two", "0x01"],
      ]),
    ).to.deep.equal({
      result: "0x01",
      asked: ["one", "one", "two"],
    });
  });

  it("throws a revert that two RPC providers report, or that the only configured provider reports", async () => {
    expect(
      await told([
        ["one", revert],
        ["two", revert],
        ["three", "0x01"],
      ]),
    ).to.deep.equal({
      result: revert,
      asked: ["one", "two"],
    });
    expect((await told([["one", revert]])).result).to.equal(revert);
  });

  it("spreads repeated calls over all RPC endpoints", async () => {
    const responses = ["0x01", "0x02"];
    const endpoints = await Promise.all(
      responses.map((response) => startCannedEndpoint({ eth_chainId: "0x38", eth_call: response })),
    );
    try {
      const urls = endpoints.map(({ url }) => url);
      const reader = new EndpointQuorum({ chainId: CHAIN_ID, endpoints: urls, quorum: 2, hedgeMs: HEDGE_MS });
      const heard = new Set<string>();
      for (let call = 0; call < 200; call++) heard.add(await reader.call(`0x${"11".repeat(20)}`, "0x", signal));
      expect([...heard]).to.deep.equal(responses);
    } finally {
      await Promise.all(endpoints.map((endpoint) => endpoint.stop()));
    }
  });
});

describe("EndpointPool: when all RPC endpoints fail", () => {
  const endpoints = ["http://127.0.0.1:1", "http://127.0.0.1:2"];
  const pool = new EndpointPool({ chainId: CHAIN_ID, endpoints, hedgeMs: HEDGE_MS });
  const fail = (): Promise<never> => Promise.reject(new Error("closed"));

  for (const [way, ask] of [
    ["the endpoints are queried one after another", () => pool.first(fail, signal)],
    ["a single endpoint is queried", () => pool.only(fail, signal, 1)],
    ["all endpoints are queried in parallel", () => pool.survey(fail, signal)],
  ] as const) {
    it(`throws a retriable error that includes the cause when ${way}`, async () => {
      const error = await ask().catch((failure: unknown) => failure);
      expect(isRetriable(error)).to.equal(true);
      expect(error).to.have.property("message").that.includes("127.0.0.1:2#2: closed");
    });
  }
});
