import { expect } from "chai";
import { ZeroHash, toQuantity } from "ethers";
import { LogReader } from "../../../../runtime/chain/logs/logReader";
import { EndpointPool } from "../../../../runtime/chain/endpoints/endpointPool";
import { HeadReader, type PollingOptions } from "../../../../runtime/chain/finality/headReader";
import type { VerifiedHeader } from "../../../../runtime/chain/finality/verifyHeader";
import { FaultyEndpoint, type Script } from "../../../support/endpoints/faultyEndpoint";

const POLL_MS = 450;
const PERIOD_POLLS = 20;
const CONTRACT = `0x${"c0".repeat(20)}`;
const { signal } = new AbortController();
const thrown = (error: unknown): unknown => error;

describe("HeadReader: polling for the finalized block, less often while watched contracts emit no logs", () => {
  let endpoints: FaultyEndpoint[];
  let poll: number;
  /** Blocks with a log of the contract. */
  let logged: number[];
  /** Polls that read the final block. */
  let reads: number[];
  /** Blocks between the latest and the final one. */
  let behind: number;
  let failure: Error | undefined;

  /** Each poll has a new block. */
  const latest = (): number => 100 + poll;
  const honest: Script = async (method, [filter]) => {
    if (method === "eth_chainId") return "0x1";
    const from = Number((filter as { readonly fromBlock: string }).fromBlock);
    const log = { address: CONTRACT, topics: [], data: "0x", blockHash: ZeroHash, transactionHash: ZeroHash };
    return logged
      .filter((block) => block >= from && block <= latest())
      .map((block) => ({ ...log, blockNumber: toQuantity(block), logIndex: "0x0" }));
  };

  beforeEach(async () => {
    poll = 0;
    logged = [];
    reads = [];
    behind = 2;
    failure = undefined;
    endpoints = await Promise.all([1, 2].map(() => FaultyEndpoint.before("http://127.0.0.1:9")));
    for (const endpoint of endpoints) endpoint.set({ kind: "scripted", script: honest });
  });
  afterEach(() => Promise.all(endpoints.map((endpoint) => endpoint.stop())));

  function reader(isVoted = true, options: Partial<PollingOptions> = {}): HeadReader {
    const newest = async (): Promise<VerifiedHeader> => {
      reads.push(poll);
      if (failure !== undefined) throw failure;
      return { number: BigInt(latest() - behind) } as VerifiedHeader;
    };
    const pool = new EndpointPool({ chainId: 1n, endpoints: endpoints.map(({ url }) => url), hedgeMs: 60_000 });
    const clock = { monotonic: () => poll * POLL_MS };
    return new HeadReader(
      { newest },
      pool,
      new LogReader(pool, 1_000),
      { pollMs: POLL_MS, contracts: () => [CONTRACT], clock, ...options },
      isVoted,
    );
  }

  /** Runs polls with three loops each; returns the polls' final blocks. */
  async function run(heads: HeadReader, polls: number): Promise<number[]> {
    const blocks: number[] = [];
    for (const end = poll + polls; poll < end; poll++) {
      await Promise.all([heads.newest(signal), heads.newest(signal)]);
      blocks.push(Number((await heads.newest(signal)).number));
    }
    return blocks;
  }

  const hints = (): number => endpoints.reduce((sum, endpoint) => sum + endpoint.count("eth_getLogs"), 0);

  for (const [kind, isVoted, expected] of [
    ["BSC validator votes", true, 13],
    ["a quorum of RPC providers", false, 38],
  ] as const) {
    it(`reads an idle chain's finalized block only every 20 polls and makes ${expected} log queries in 40 polls, if finality comes from ${kind}`, async () => {
      await run(reader(isVoted), 2 * PERIOD_POLLS);
      expect([reads, hints()]).to.deep.equal([[0, PERIOD_POLLS], expected]);
    });

    it(`returns a block with a watched log, and the next three blocks, as soon as they are final according to ${kind}`, async () => {
      behind = isVoted ? 2 : 0;
      // Each phase of hints and periods.
      for (let at = 1; at <= PERIOD_POLLS + 1; at++) {
        poll = 0;
        logged = [100 + at];
        const blocks = await run(reader(isVoted), at + behind + 4);
        expect(blocks.slice(-4), `a log in poll ${at}`).to.deep.equal([100 + at, 101 + at, 102 + at, 103 + at]);
      }
    });
  }

  it("goes back to infrequent reads of the finalized block a few blocks after the last log", async () => {
    logged = [103];
    const heads = reader();
    await run(heads, 5);
    expect(heads.isQuiet).to.equal(false);
    await run(heads, PERIOD_POLLS - 5);
    expect([reads.at(-1), heads.isQuiet]).to.deep.equal([11, true]);
  });

  it("detects a log through the second RPC endpoint if the first withholds it", async () => {
    endpoints[0]?.set({ kind: "scripted", script: async (method) => (method === "eth_chainId" ? "0x1" : []) });
    logged = [101];
    await run(reader(false), 3);
    expect(reads).to.deep.equal([0, 2]);
  });

  it("reads the finalized block every ten seconds, or every maxPeriodMs, even if no RPC endpoint reports a log [CHAIN-10]", async () => {
    await run(reader(true, { pollMs: 10 * POLL_MS }), 41);
    expect(reads.splice(0)).to.deep.equal([0, 20, 40]);
    poll = 0;
    await run(reader(true, { maxPeriodMs: 8 * POLL_MS }), 17);
    expect(reads).to.deep.equal([0, 8, 16]);
  });

  it("reads the finalized block on every poll if no RPC endpoint serves logs", async () => {
    for (const endpoint of endpoints) endpoint.set({ kind: "error", code: -32_005, message: "limit exceeded" });
    expect(await run(reader(), 10)).to.deep.equal(Array.from({ length: 10 }, (_, at) => 98 + at));
  });

  it("reads the finalized block again on the next poll if a periodic read returns the same block as before", async () => {
    const heads = reader();
    await run(heads, PERIOD_POLLS);
    behind += PERIOD_POLLS;
    expect(await run(heads, 1)).to.deep.equal([98]);
    behind = 2;
    expect(await run(heads, 1)).to.deep.equal([119]);
  });

  it("keeps throwing while reads fail, instead of returning an earlier block", async () => {
    const heads = reader();
    await run(heads, PERIOD_POLLS);
    failure = new Error("no quorum");
    for (; poll < PERIOD_POLLS + 3; poll++) expect(await heads.newest(signal).catch(thrown)).to.equal(failure);
  });

  it("still serves other callers if one caller aborts a shared read", async () => {
    const heads = reader();
    const noSleepClock = new AbortController();
    const given = heads.newest(noSleepClock.signal);
    noSleepClock.abort();
    expect(await given.catch(thrown)).to.equal(noSleepClock.signal.reason);
    expect((await heads.newest(signal)).number).to.equal(98n);
  });

  it("refetches a cached RPC response after a failure or a new log, and from the next endpoint once the cache entry expires", async () => {
    const heads = reader(false);
    const asked: [poll: number, period: number][] = [];
    logged = [105];
    behind = 0;
    await heads.cached("view", () => Promise.reject(new Error("silent"))).catch(thrown);
    const ask = async (period: number): Promise<string> => `${asked.push([poll, period])}`;
    for (; poll < 6; poll++) await heads.newest(signal).then(() => heads.cached("view", ask));
    poll = 3 * PERIOD_POLLS - 1;
    await heads.cached("view", ask);
    poll += 1;
    await heads.cached("view", ask);
    expect(asked.flat()).to.deep.equal([0, 0, 5, 0, 3 * PERIOD_POLLS, 1]);
  });
});
