import { expect } from "chai";
import { id, toQuantity } from "ethers";
import fastify, { type FastifyInstance } from "fastify";
import { EndpointPool } from "../../../../runtime/chain/endpoints/endpointPool";
import { LogReader } from "../../../../runtime/chain/logs/logReader";

const OURS = `0x${"11".repeat(20)}`;
const OTHER = `0x${"22".repeat(20)}`;
const TOO_MANY = { error: { code: -32_005, message: "query returned more than 10000 results" } };
const NO_METHOD = { error: { code: -32_601, message: "the method does not exist" } };

/** Block 7: each transaction has a log of the wanted contract, and one of another. */
const RECEIPTS = Array.from({ length: 6 }, (_, at) => ({
  hash: id(`${at}`),
  logs: [OURS, OTHER].map((address, offset) => ({
    address,
    topics: [],
    data: "0x",
    blockNumber: "0x7",
    blockHash: id("block"),
    transactionHash: id(`${at}`),
    logIndex: toQuantity(2 * at + offset),
  })),
}));

describe("LogReader: a block with too many logs for eth_getLogs", () => {
  let app: FastifyInstance;
  afterEach(() => app.close());

  /**
   * Reads block 7 twice, as a caller that polls. Returns the positions of the second page's logs, or undefined.
   * @param special An answer or an HTTP status, in place of the true answer.
   */
  async function positions(special: (method: string) => object | number | undefined) {
    app = fastify({ forceCloseConnections: true });
    app.post<{ Body: { id: number; method: string; params: unknown[] } }>("/", async ({ body }, reply) => {
      const result = {
        eth_chainId: "0x38",
        eth_getBlockReceipts: RECEIPTS,
        eth_getBlockByNumber: { transactions: RECEIPTS.map(({ hash }) => hash) },
        eth_getTransactionReceipt: RECEIPTS.find(({ hash }) => hash === body.params[0]),
      }[body.method];
      const response = special(body.method) ?? (result === undefined ? TOO_MANY : { result });
      return typeof response === "number" ? reply.status(response).send("no") : { id: body.id, ...response };
    });
    const endpoints = [await app.listen({ host: "127.0.0.1", port: 0 })];
    const reader = new LogReader(new EndpointPool({ chainId: 56n, endpoints }), 1, () =>
      Promise.reject(new Error("none")),
    );
    const query = { address: [OURS], topics: [], from: 7n, to: 7n, attempt: 1 };
    const read = () => reader.page(query, new AbortController().signal).catch(() => undefined);
    expect(await read(), "a first refusal costs no receipts").to.equal(undefined);
    return (await read())?.logs.map(({ logIndex }) => logIndex);
  }

  for (const rejection of [TOO_MANY, 413, 504]) {
    const failure = typeof rejection === "number" ? `HTTP ${rejection}` : `"${rejection.error.message}"`;
    it(`reads the logs from the block's receipts if eth_getLogs fails with ${failure}`, async () => {
      const responses: Record<string, object | number> = {
        eth_getLogs: rejection,
        eth_getTransactionReceipt: NO_METHOD,
      };
      expect(await positions((method) => responses[method])).to.deep.equal([0, 2, 4, 6, 8, 10]);
    });
  }

  it("fetches receipts one by one if eth_getBlockReceipts is unsupported, and resumes after a rate limit", async () => {
    let asked = 0;
    const found = await positions((method) => {
      if (method === "eth_getBlockReceipts") return NO_METHOD;
      return method === "eth_getTransactionReceipt" && ++asked === 5 ? 429 : undefined;
    });
    expect([found, asked]).to.deep.equal([[0, 2, 4, 6, 8, 10], 7]);
  });

  it("fails instead of returning partial logs if the endpoint lacks a receipt", async () => {
    const pruned: Record<string, object> = {
      eth_getBlockReceipts: { result: [] },
      eth_getTransactionReceipt: { result: null },
    };
    expect(await positions((method) => pruned[method])).to.equal(undefined);
  });
});
