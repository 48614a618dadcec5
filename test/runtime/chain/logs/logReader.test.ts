import { expect } from "chai";
import { id } from "ethers";
import type { ChainLog } from "../../../../runtime/ports";
import { EndpointPool, type NoResponseError } from "../../../../runtime/chain/endpoints/endpointPool";
import { LogReader } from "../../../../runtime/chain/logs/logReader";
import { LogEndpoint, type LogQuestion, type LogRejection } from "../../../support/endpoints/logEndpoint";

const CHAIN_ID = 56n;
const ADDRESS = `0x${"11".repeat(20)}`;
const TOPIC = id("Event()");
const RANGE = 1_000;
const { signal } = new AbortController();

function* logsOf(from: bigint, to: bigint, bytes: number): Generator<ChainLog> {
  const data = `0x${"00".repeat(bytes)}`;
  for (let blockNumber = from; blockNumber <= to; blockNumber++) {
    const hash = id(`${blockNumber}`);
    yield { address: ADDRESS, topics: [TOPIC], data, blockNumber, blockHash: hash, transactionHash: hash, logIndex: 0 };
  }
}

describe("LogReader", () => {
  let endpoint: LogEndpoint;

  afterEach(() => endpoint.stop());

  async function start(options: {
    readonly bytes?: number;
    readonly timeoutMs?: number;
    readonly rejection?: (question: LogQuestion) => LogRejection | undefined;
  }): Promise<LogReader> {
    const logs = (from: bigint, to: bigint): Iterable<ChainLog> =>
      options.bytes === undefined ? [] : logsOf(from, to, options.bytes);
    const { rejection, timeoutMs = 60_000 } = options;
    endpoint = await LogEndpoint.start({ chainId: CHAIN_ID, logs, ...(rejection !== undefined && { rejection }) });
    const pool = new EndpointPool({ chainId: CHAIN_ID, endpoints: [endpoint.url], timeoutMs, hedgeMs: 60_000 });
    const unused = (): Promise<never> => Promise.reject(new Error("no header is asked for"));
    return new LogReader(pool, RANGE, unused);
  }

  /** Reads everything up to `to`, and repeats requests for rejected pages. */
  async function readTo(reader: LogReader, to: bigint): Promise<readonly bigint[]> {
    const ends: bigint[] = [];
    for (let from = 1n; from <= to;) {
      const query = { address: ADDRESS, topics: [TOPIC], from, to, attempt: 0 };
      const page = await reader.page(query, signal).catch(() => undefined);
      if (page === undefined) continue;
      ends.push(page.to);
      from = page.to + 1n;
    }
    return ends;
  }

  const tooLarge: readonly Exclude<LogRejection, "silence">[] = [
    { status: 413 },
    { status: 503 },
    { status: 504 },
    { code: -32005, message: "query returned more than 10000 results" },
    { code: -32000, message: "invalid block range params" },
    { code: -32602, message: "block range too large" },
  ];
  for (const rejection of tooLarge) {
    const failure = "status" in rejection ? `HTTP ${rejection.status}` : `"${rejection.message}"`;
    it(`halves the block range if eth_getLogs fails with ${failure}, and widens it again later`, async () => {
      const reader = await start({
        rejection: ({ from, to }) => (to - from >= 100n && to < 5_000n ? rejection : undefined),
      });
      await readTo(reader, 30_000n);
      const sizes = endpoint.questions.map(({ from, to }) => Number(to - from) + 1);
      expect(sizes.slice(0, 5)).to.deep.equal([1_000, 500, 250, 125, 62]);
      // The last request is for the rest.
      expect(sizes.slice(-6, -1)).to.deep.equal(Array.from({ length: 5 }, () => RANGE));
      expect(sizes.length).to.be.lessThan(160);
    });
  }

  it("halves the block range after a timeout", async () => {
    const reader = await start({
      timeoutMs: 2_000,
      rejection: ({ from, to }) => (to - from >= 500n ? "silence" : undefined),
    });
    await readTo(reader, 900n);
    expect(endpoint.questions.map(({ from, to }) => [from, to])).to.deep.equal([
      [1n, 900n],
      [1n, 450n],
      [451n, 900n],
    ]);
  });

  it("retries the same block range after a rate limit error", async () => {
    for (const rejection of [{ status: 429 }, { code: -32005, message: "too many requests" }]) {
      const reader = await start({ rejection: ({ count }) => (count % 7 === 0 ? rejection : undefined) });
      expect(await readTo(reader, 20_000n)).to.have.length(20);
      expect(endpoint.questions).to.have.length(23);
      if (rejection.status !== undefined) await endpoint.stop();
    }
  });

  it("includes the HTTP status of a rejected request in the error's cause", async () => {
    const reader = await start({ rejection: () => ({ status: 429 }) });
    const query = { address: ADDRESS, topics: [TOPIC], from: 1n, to: 9n, attempt: 0 };
    const error = await reader.page(query, signal).catch((thrown: unknown) => thrown);
    expect((error as NoResponseError).errors[0]).to.have.nested.property("cause.context.status", 429);
  });

  it("keeps each page under 4 MB and stops reading oversized responses if an attacker emits huge logs [CHAIN-8]", async () => {
    const bytes = 500_000;
    const reader = await start({ bytes });
    const ends = await readTo(reader, 40n);
    const pages = ends.map((end, index) => Number(end - (ends[index - 1] ?? 0n)));
    expect(Math.max(...pages) * 2 * bytes).to.be.lessThan(4 * 1024 * 1024);
    // Data written and not read fits into the buffers of two sockets.
    expect(endpoint.written).to.be.lessThan(40 * 2 * bytes + endpoint.questions.length * 16 * 1024 * 1024);
  });
});
