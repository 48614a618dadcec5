import { readFileSync } from "node:fs";
import { expect } from "chai";
import { RpcError, type Ask } from "../../../../runtime/chain/endpoints/rpc";
import { LogHistory } from "../../../../runtime/chain/logs/logHistory";
import { PAGE_BYTES } from "../../../../runtime/chain/logs/endpointLogs";
import { expectDeepEqual } from "../../../support/expectDeepEqual";
import { ADDRESSES, FILTER, LimitedChain, TOPICS, type Limits } from "./limitedChain";

/** Error messages of real nodes and providers, from their source code and from public bug reports. */
const ERRORS = JSON.parse(readFileSync("test/vectors/logErrors.json", "utf8")) as readonly {
  readonly limit: keyof Limits;
  readonly code: number;
  readonly message: string;
}[];
const LIMITS = { blocks: 300, results: 20, addresses: 10, topics: 4, rate: 3, history: 1_234 } as const;
const LIMIT_NAMES = {
  blocks: "block range",
  results: "result count",
  addresses: "address count",
  topics: "topic count",
  rate: "rate",
  history: "log retention",
} as const;
const UNKNOWN = Object.keys(LIMITS).map((limit) => ({
  limit: limit as keyof Limits,
  code: 7,
  message: "unknown error",
}));
const HEAD = 3_000;

const search = (ask: Ask, from = 1n) => new LogHistory(ask, { pauseMs: 0 }).search(FILTER, { from });

describe("LogHistory", () => {
  for (const { limit, ...error } of [...ERRORS, ...UNKNOWN]) {
    it(`reads all available logs if the RPC endpoint enforces its ${LIMIT_NAMES[limit]} limit with the error "${error.message}"`, async () => {
      const chain = new LimitedChain(HEAD, 10, { [limit]: LIMITS[limit] });
      chain.error = error;
      // The first request of the search is the one that exceeds the rate limit.
      if (limit === "rate") chain.requests = LIMITS.rate - 1;
      const { logs, from, failure } = await search(chain.ask);
      const oldest = limit === "history" ? LIMITS.history : 1;
      expectDeepEqual(logs, chain.logs(oldest, HEAD));
      // A block without logs may count as pruned or not.
      expect(Number(from)).to.be.within(oldest, oldest + 9);
      expect(failure !== undefined).to.equal(limit === "history");
    });
  }

  it("reads all logs under every combination of limits, with a number of requests that is close to the minimum", async () => {
    for (const blocks of [5, 300, 5_000]) {
      for (const addresses of [1, 10, 47]) {
        for (const topics of [4, 13]) {
          const chain = new LimitedChain(blocks * 20, blocks, { blocks, addresses, topics });
          expectDeepEqual((await search(chain.ask)).logs, chain.logs(1, chain.head));
          const minimum = 20 * Math.ceil(ADDRESSES.length / addresses) * Math.ceil(TOPICS.length / topics);
          expect(chain.requests, JSON.stringify(chain.limits)).to.be.lessThan(6 * minimum + 100);
        }
      }
    }
  });

  for (const blocks of [10, 777, 1_000, 2_048, 5_000, 10_000, 49_999]) {
    for (const [message, pages] of [
      ["nein", 600],
      [`exceed maximum block range: ${blocks}`, 60],
    ] as const) {
      it(`stays within 5% of the fewest requests for ${pages} pages of ${blocks} blocks, with the error "${message}"`, async () => {
        const chain = new LimitedChain(blocks * pages, blocks * 7, { blocks });
        chain.error = { code: -32_000, message };
        expectDeepEqual((await search(chain.ask)).logs, chain.logs(1, chain.head));
        expect(chain.requests).to.be.at.most(1.05 * pages);
      });
    }
  }

  it("stays within 5% of the fewest requests if the endpoint limits its results or addresses", async () => {
    for (const limits of [{ results: 30 }, { blocks: 300, addresses: 24 }]) {
      const chain = new LimitedChain(300_000, 10, limits);
      expectDeepEqual((await search(chain.ask)).logs, chain.logs(1, chain.head));
      expect(chain.requests).to.be.at.most(1.05 * ("results" in limits ? 1_000 : 2_000));
    }
  });

  it("returns to large pages if an error has named a number that is not the limit", async () => {
    const chain = new LimitedChain(10_000_000, 70_000, { blocks: 5_000 });
    chain.error = { code: 7, message: "error 12: the block range is too large" };
    expectDeepEqual((await search(chain.ask)).logs, chain.logs(1, chain.head));
    expect(chain.requests).to.be.at.most(1.1 * 2_000);
  });

  for (const percent of [10, 25, 35]) {
    it(`reads all logs without shrinking to tiny block ranges if ${percent}% of requests fail at random with an unknown error`, async () => {
      const chain = new LimitedChain(30_000, 70, { blocks: 300 });
      let seed = 1;
      let requests = 0;
      const ask: Ask = async (method, params) => {
        if (++requests > 1_000) throw new Error("too many requests for 100 pages");
        seed = (seed * 48_271) % 2_147_483_647;
        if (method === "eth_getLogs" && seed % 100 < percent) throw new RpcError("chain", method, 7, "nein", undefined);
        return chain.ask(method, params);
      };
      expectDeepEqual((await search(ask)).logs, chain.logs(1, chain.head));
    });
  }

  it("finds the start block of a time window even if a load-balanced node lacks the latest blocks", async () => {
    const chain = new LimitedChain(HEAD, 10);
    const lagging: Ask = async (method, params) => (Number(params[0]) > HEAD - 3 ? null : chain.ask(method, params));
    expect(Number(await new LogHistory(lagging, { pauseMs: 0 }).blockBefore(500n, 7n))).to.be.within(2_400, 2_500);
  });

  it("needs one request if the endpoint has no limits", async () => {
    const chain = new LimitedChain(1_000_000, 7_000);
    expect((await search(chain.ask)).logs).to.have.length(142);
    expect(chain.requests).to.equal(1);
  });

  for (const results of [100, 256, 1_000]) {
    it(`reads all logs if an endpoint truncates responses to ${results} logs without an error`, async () => {
      const chain = new LimitedChain(HEAD, 2, { results });
      chain.error = undefined;
      expectDeepEqual((await search(chain.ask)).logs, chain.logs(1, HEAD));
    });
  }

  it("detects that a pruned node returns empty lists, and does not request the pruned blocks", async () => {
    const chain = new LimitedChain(10_000_000, 1, { history: 9_999_950 });
    chain.error = undefined;
    const { logs, from, failure } = await search(chain.ask);
    expect([logs.length, from, typeof failure]).to.deep.equal([51, 9_999_950n, "string"]);
    expect(chain.requests).to.be.lessThan(30);
  });

  it("gives up on an endpoint that serves no logs, without reading receipts", async () => {
    const chain = new LimitedChain(10_000_000, 10, { blocks: 0 });
    const methods = new Set<string>();
    const { from, to, failure } = await search((method, params) => {
      methods.add(method);
      return chain.ask(method, params);
    });
    expect([from - to, failure, methods.has("eth_getBlockReceipts")]).to.deep.equal([1n, "nein", false]);
    expect(chain.requests).to.be.lessThan(40);
  });

  it("falls back to receipts for a block with too many logs for eth_getLogs, and continues the search", async () => {
    const chain = new LimitedChain(HEAD, 10);
    const ask: Ask = async (method, params) => {
      const block = { fromBlock: "0x7d0", toBlock: "0x7d0" };
      if (method === "eth_getBlockReceipts") return [{ logs: await chain.ask("eth_getLogs", [block]) }];
      const response = await chain.ask(method, params);
      if (method === "eth_getLogs" && JSON.stringify(response).includes('"0x7d0"')) {
        throw new RpcError("chain", method, 7, "nein", undefined);
      }
      return response;
    };
    expectDeepEqual(await search(ask), { from: 1n, to: BigInt(HEAD), logs: chain.logs(1, HEAD) });
  });

  it("limits the response for a page of several blocks to PAGE_BYTES", async () => {
    const chain = new LimitedChain(HEAD, 10);
    const limits: (number | undefined)[] = [];
    const ask: Ask = (method, params, maxBytes) => {
      if (method === "eth_getLogs" && "address" in (params[0] as object)) limits.push(maxBytes);
      return chain.ask(method, params);
    };
    await search(ask);
    expect(limits).to.not.have.length(0);
    for (const limit of limits) expect(limit).to.be.at.most(PAGE_BYTES);
  });

  it("stops searching as soon as the caller's until callback returns true", async () => {
    const chain = new LimitedChain(10_000_000, 1_000, { blocks: 5_000 });
    const { from, failure } = await new LogHistory(chain.ask, { pauseMs: 0 }).search(FILTER, {
      from: 1n,
      until: () => true,
    });
    expect([from > 9_995_000n, failure]).to.deep.equal([true, undefined]);
  });

  it("finds a block by its timestamp, or a range of blocks that contains it if the node has pruned those headers", async () => {
    const chain = new LimitedChain(HEAD, 10);
    expect(await new LogHistory(chain.ask, { pauseMs: 0 }).blockBefore(500n, 7n)).to.equal(2_500n);
    expect(await new LogHistory(chain.ask, { pauseMs: 0 }).blockBefore(5_000n, 7n)).to.equal(7n);
    const pruned = new LogHistory(
      async (method, params) => (Number(params[0]) < 2_000 ? null : chain.ask(method, params)),
      { pauseMs: 0 },
    );
    expect(await pruned.blockAt(2_500n, 7n)).to.deep.equal({ from: 2_500n, to: 2_500n });
    expect(await pruned.blockAt(1_000n, 7n)).to.deep.equal({ from: 7n, to: 2_000n });
  });
});
