import { expect } from "chai";
import { EndpointPool } from "../../../../runtime/chain/endpoints/endpointPool";
import { EndpointLogs, type LogEndpoint } from "../../../../runtime/chain/logs/endpointLogs";
import { LogReader } from "../../../../runtime/chain/logs/logReader";
import { listenForRpc, type Listening } from "../../../support/endpoints/loopback";
import { FILTER, LimitedChain } from "./limitedChain";

const { signal } = new AbortController();

describe("LogReader and EndpointLogs: RPC provider limits", () => {
  const servers: Listening[] = [];
  afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())));

  async function readerOf(...chains: readonly LimitedChain[]): Promise<LogReader> {
    for (const { ask } of chains) servers.push(await listenForRpc(({ method, params }) => ask(method, params)));
    return new LogReader(
      new EndpointPool({ chainId: 56n, endpoints: servers.map(({ url }) => url), hedgeMs: 60_000 }),
      50,
    );
  }

  function pagesOf(chain: LimitedChain) {
    const pager = new EndpointLogs({ ask: chain.ask, failed: () => undefined }, 1_000);
    return () => pager.page(FILTER, { from: 1n, to: 5_000n }, "oldest first", signal);
  }

  it("stays within a provider's limit on addresses per query when reading the latest logs, after hitting it on older logs", async () => {
    const chain = new LimitedChain(200, 1, { addresses: 10 });
    const reader = await readerOf(chain);
    await reader.page({ ...FILTER, from: 1n, to: 200n, attempt: 0 }, signal);
    expect(await reader.latest(FILTER, 150n, 1_000_000, signal)).to.deep.equal(chain.logs(150, 200));
  });

  it("reads old logs from another endpoint if the first has pruned them and returns empty lists", async () => {
    const pruned = new LimitedChain(500_000, 1, { history: 400_000 });
    const full = new LimitedChain(500_000, 1);
    pruned.error = undefined;
    const reader = await readerOf(pruned, full);
    const read = (attempt: number) => reader.page({ ...FILTER, from: 1n, to: 50n, attempt }, signal, 500_000n);
    expect((await read(0)).logs).to.deep.equal(full.logs(1, 50));
    expect(await read(2).catch((error: unknown) => error)).to.have.nested.property(
      "errors[0].cause.code",
      "LOGS_INCOMPLETE",
    );
  });

  it("counts even logs with empty data toward the byte limit of a block range that it reads in several requests", async () => {
    const chain = new LimitedChain(5_000, 7, { addresses: 10 });
    const allowed = [] as number[];
    const ask: LogEndpoint["ask"] = (method, params, _, maxBytes = 0) => {
      allowed.push(maxBytes);
      return chain.ask(method, params);
    };
    await new EndpointLogs({ ask, failed: () => undefined }, 1).page(
      FILTER,
      { from: 7n, to: 7n },
      "oldest first",
      signal,
    );
    expect(allowed[0]! - allowed.at(-1)!).to.be.greaterThan(200);
  });

  it("makes only one request per attempt while every log query fails, and reads a full block range as soon as queries work again", async () => {
    const chain = new LimitedChain(5_000, 7, { blocks: 0 });
    const page = pagesOf(chain);
    await page().catch(() => undefined);
    chain.requests = 0;
    await page().catch(() => undefined);
    expect(chain.requests).to.equal(1);
    chain.limits = {};
    expect([(await page()).to, chain.requests]).to.deep.equal([1_000n, 3]);
  });

  it("returns all logs of a block range even if the provider's rate limit interrupts the requests for that range", async () => {
    const chain = new LimitedChain(5_000, 7, { addresses: 10 });
    const page = pagesOf(chain);
    await page();
    Object.assign(chain, { requests: 0, limits: { rate: 8 }, error: { code: 429, message: "slow down" } });
    expect((await page()).logs).to.deep.equal(chain.logs(1, 1_000));
  });
});
