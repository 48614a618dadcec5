import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { LogHistory, type ScanOptions } from "../../../../runtime/chain/logs/logHistory";
import { fileScanCache } from "../../../../runtime/chain/logs/scanCache";
import { expectDeepEqual } from "../../../support/expectDeepEqual";
import { FILTER, LimitedChain } from "./limitedChain";

const URL = "https://rpc.example/secret-key";
const PAGES = 100;

const chainOf = (head: number): LimitedChain => new LimitedChain(head, 130, { blocks: 1_000 });
const cacheFiles = (): readonly string[] => globSync(join(process.env.XDG_CACHE_HOME ?? "", "**/*.scan"));

function scan(chain: LimitedChain, options: Partial<ScanOptions> = {}, url = URL) {
  chain.requests = 0;
  return new LogHistory(chain.ask, { pauseMs: 0, cache: fileScanCache(url) }).scan(FILTER, { from: 1n, ...options });
}

describe("LogHistory.scan with a cache", () => {
  beforeEach(() => scan(chainOf(PAGES * 1_000)));

  it("requests only the newer blocks, and returns the same as a search", async () => {
    for (const head of [100_000, 100_500, 101_000]) {
      const chain = chainOf(head);
      expectDeepEqual(await scan(chain), { from: 1n, to: BigInt(head), logs: chain.logs(1, head) });
      expect(chain.requests).to.be.at.most(2);
    }
  });

  it("serves a later start from the cache, and passes the cached logs to until", async () => {
    const chain = chainOf(100_300);
    const pages: unknown[][] = [];
    const { logs } = await scan(chain, { from: 50_000n, until: (page) => pages.unshift([...page]) < 0 });
    expectDeepEqual(logs, chain.logs(50_000, chain.head));
    expectDeepEqual(pages.flat(), logs);
    expect(chain.requests).to.be.at.most(2);
  });

  const RESCANS: Readonly<Record<string, (chain: LimitedChain) => Promise<unknown>>> = {
    "a fresh scan is asked for": (chain) => scan(chain, { isFresh: true }),
    "the endpoint is another one": (chain) => scan(chain, {}, `${URL}2`),
    "the cached block has another hash": (chain) => scan(Object.assign(chain, { fork: 1 })),
    "the range starts earlier": (chain) => scan(chain, { from: 0n }),
    "the file has lost a log": (chain) => {
      for (const path of cacheFiles()) writeFileSync(path, readFileSync(path, "utf8").replace(/\{"address".*?\},/, ""));
      return scan(chain);
    },
    "the file is damaged": (chain) => {
      for (const path of cacheFiles()) writeFileSync(path, '{"from":');
      return scan(chain);
    },
  };
  for (const [condition, run] of Object.entries(RESCANS)) {
    it(`reads all blocks again if ${condition}`, async () => {
      const chain = chainOf(PAGES * 1_000);
      await run(chain);
      expect(chain.requests).to.be.at.least(PAGES);
    });
  }

  it("caches nothing if the scan fails, ends early or lacks a log that must exist", async () => {
    const pruned = Object.assign(chainOf(100_000), { limits: { blocks: 1_000, history: 500 } });
    await scan(pruned, {}, "pruned");
    await scan(chainOf(100_000), { until: () => true, isComplete: () => true }, "early");
    await scan(chainOf(100_000), { isComplete: () => false }, "lacking");
    expect(cacheFiles()).to.have.length(1);
  });

  it("stores no part of the endpoint's URL", () => {
    const [path = ""] = cacheFiles();
    expect(path + readFileSync(path, "utf8")).not.to.match(/secret|example/);
  });

  it("still returns the logs if the cache cannot be written", async () => {
    process.env.XDG_CACHE_HOME = cacheFiles()[0];
    const chain = chainOf(5_000);
    expectDeepEqual((await scan(chain)).logs, chain.logs(1, 5_000));
  });
});
