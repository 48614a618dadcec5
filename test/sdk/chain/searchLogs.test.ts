import { expect } from "chai";
import type { Filter, Log } from "ethers";
import { searchLogs } from "../../../sdk/chain/logs/searchLogs";

const SEARCH = { address: "0x01", topics: [], fromBlock: 7, toBlock: 1_000_000 };
const BLOCKS_WITH_LOGS = [6, 7, 5_000, 999_999, 1_000_000, 1_000_001];

/** A provider that rejects a range of more than `limit` blocks as ethers does, and fails the request number `failing`. */
function providerWith(limit: number, failing = 0) {
  const provider = {
    requests: 0,
    async getLogs({ fromBlock, toBlock }: Filter): Promise<Log[]> {
      const from = Number(fromBlock);
      const to = Number(toBlock);
      if (++provider.requests === failing) throw Object.assign(new Error("reset"), { code: "ECONNRESET" });
      if (to - from >= limit) {
        const error = { code: -32_000, message: `exceed maximum block range: ${limit}` };
        throw Object.assign(new Error("could not coalesce error"), { error });
      }
      const found = BLOCKS_WITH_LOGS.filter((block) => from <= block && block <= to);
      return found.map((blockNumber) => ({ blockNumber, data: "0x" }) as Log);
    },
  };
  return provider;
}

const blocksOf = (logs: readonly Log[]): readonly number[] => logs.map(({ blockNumber }) => blockNumber);

describe("searchLogs", () => {
  for (const limit of [100, 1_000, 5_000]) {
    it(`returns a range's logs oldest first, within 5% of the fewest requests of ${limit} blocks`, async () => {
      const provider = providerWith(limit);
      expect(blocksOf(await searchLogs(provider, SEARCH))).to.deep.equal([7, 5_000, 999_999, 1_000_000]);
      expect(provider.requests).to.be.at.most((1.05 * SEARCH.toBlock) / limit);
    });
  }

  it("repeats a request whose connection was lost", async () => {
    expect(await searchLogs(providerWith(100_000, 5), SEARCH)).to.have.length(4);
  });

  it("stops after the page for which until returns true", async () => {
    const provider = providerWith(1_000);
    const logs = await searchLogs(provider, { ...SEARCH, until: (page) => page.length > 0 });
    expect(blocksOf(logs)).to.deep.equal([999_999, 1_000_000]);
    expect(provider.requests).to.equal(2);
  });

  it("makes no request for an empty range", async () => {
    const provider = providerWith(1_000);
    expect(await searchLogs(provider, { ...SEARCH, toBlock: 6 })).to.deep.equal([]);
    expect(provider.requests).to.equal(0);
  });
});
