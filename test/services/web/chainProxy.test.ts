import type { AddressInfo } from "node:net";
import { expect } from "chai";
import fastify, { type FastifyInstance } from "fastify";
import { RPC_BURST_SECONDS, RPC_PERCENT } from "../../../runtime/chain/endpoints/visitorRpc";
import { registerErrorHandlers } from "../../../runtime/http/httpError";
import { createLog } from "../../../runtime/log/log";
import { callLimits } from "../../../services/web/callLimits";
import { addChainProxy } from "../../../services/web/chainProxy";

interface Call {
  readonly id: unknown;
  readonly method: string;
  readonly params: readonly unknown[];
}

const VAULT = `0x${"ab".repeat(20)}`;

describe("Web server: JSON-RPC proxy", () => {
  let web: FastifyInstance | undefined;
  let node: FastifyInstance | undefined;
  let now: number;
  /** Calls that reached the node. */
  let asked: number;

  /** Returns the call's first parameter if it is an object, otherwise the number of the call. */
  const response = ({ id, params: [given] }: Call): object => {
    asked += 1;
    return typeof given === "object" ? { id, ...given } : { id, result: asked };
  };

  beforeEach(async () => {
    now = 0;
    asked = 0;
    node = fastify();
    web = fastify();
    node.post<{ Body: Call | Call[] }>("/", async ({ body }) =>
      Array.isArray(body) ? body.map(response).reverse() : response(body),
    );
    await node.listen({ host: "127.0.0.1", port: 0 });
    const clock = { now: () => now, monotonic: () => now, sleep: async () => undefined };
    const log = createLog({ operator: "test", level: "silent" }, process.stdout);
    const limits = callLimits(5, clock)(20);
    registerErrorHandlers(web, log);
    addChainProxy(web, "/rpc", `http://127.0.0.1:${(node.server.address() as AddressInfo).port}`, {
      limits,
      essentialContracts: [VAULT],
      clock,
      log,
    });
  });
  afterEach(() => Promise.all([web?.close(), node?.close()]));

  type Asked = readonly [method: string, ...params: unknown[]];
  const post = (calls: readonly Asked[], visitor = 1) =>
    (web as FastifyInstance).inject({
      method: "POST",
      url: "/rpc",
      remoteAddress: `203.0.113.${visitor}`,
      payload: calls.map(([method, ...params], at) => ({ jsonrpc: "2.0", id: `call ${at}`, method, params })),
    });
  const results = async (...calls: readonly Asked[]): Promise<unknown[]> =>
    (await post(calls)).json<{ result: unknown }[]>().map(({ result }) => result);

  it("caches a response for all visitors for one block time, and returns it with each request's own ID", async () => {
    await post([["eth_call", "a"]]);
    now = 449;
    expect(
      (
        await post(
          [
            ["eth_call", "b"],
            ["eth_call", "a"],
            ["eth_call", "c"],
          ],
          2,
        )
      ).json(),
    ).to.deep.equal([2, 1, 3].map((result, at) => ({ jsonrpc: "2.0", id: `call ${at}`, result })));
    now = 450;
    expect(await results(["eth_call", "a"])).to.deep.equal([4]);
  });

  it("never caches nonces, gas estimates, sent transactions, receipts or errors", async () => {
    const calls: Asked[] = [
      ["eth_getTransactionCount"],
      ["eth_estimateGas"],
      ["eth_sendRawTransaction"],
      ["eth_getTransactionReceipt"],
      ["eth_call", { error: { code: 3, data: "0x01" } }],
    ];
    await post(calls);
    expect((await post(calls)).json<unknown[]>().at(-1)).to.deep.include({ error: { code: 3, data: "0x01" } });
    expect(asked).to.equal(2 * calls.length);
  });

  it("clears its cache when it returns a receipt from a new block", async () => {
    const receipt: Asked = ["eth_getTransactionReceipt", { result: { blockNumber: "0x7" } }];
    await results(["eth_call", "a"]);
    await results(["eth_call", "b"], receipt);
    expect(await results(["eth_call", "a"], ["eth_call", "b"])).to.deep.equal([4, 5]);
    await results(receipt);
    expect(await results(["eth_call", "a"])).to.deep.equal([4]);
  });

  it("responds with 502 to a batch of 50 calls whose cached responses are too large in total", async () => {
    const long: Asked = ["eth_call", { result: "0".repeat(15_000) }];
    await post([long]);
    expect((await post(Array<Asked>(50).fill(long))).statusCode).to.equal(502);
  });

  it("enforces a total rate limit, and still serves a new visitor while 25 IP addresses flood it [WEB-4]", async () => {
    const some = Array<Asked>(5).fill(["eth_estimateGas"]);
    const statuses = new Set<number>();
    for (let at = 0; at < 200; at++) statuses.add((await post(some, at % 25)).statusCode);
    expect([[...statuses], (await post(some, 99)).statusCode]).to.deep.equal([[200, 429], 200]);
    expect(asked).to.be.at.most((20 * RPC_BURST_SECONDS * RPC_PERCENT.web) / 100);
  });

  it("serves the calls of a withdrawal when other calls have used up their share [WEB-4]", async () => {
    const other: Asked = ["eth_estimateGas", { to: `0x${"cd".repeat(20)}`, result: "0x" }];
    for (const size of [20, 5, 1]) {
      for (let at = 0; at < 100; at++) await post(Array<Asked>(size).fill(other), 10 + at);
    }
    const many = Array<Asked>(3).fill(other);
    expect((await post(many, 200)).statusCode).to.equal(429);
    const withdrawal: readonly (readonly Asked[])[] = [
      [["eth_call", { to: VAULT.replaceAll("a", "A"), result: "0x" }], ...many],
      [["eth_getTransactionCount"], ["eth_gasPrice"], ["eth_getBlockByNumber"]],
      [["eth_sendRawTransaction"], ["eth_getTransactionReceipt"]],
    ];
    for (const calls of withdrawal) expect((await post(calls, 200)).statusCode).to.equal(200);
    expect(asked).to.be.at.most((20 * RPC_BURST_SECONDS * RPC_PERCENT.web) / 100);
  });
});
