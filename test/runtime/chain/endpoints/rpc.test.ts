import { expect } from "chai";
import { ResponseTooLargeError } from "../../../../runtime/http/httpRequest";
import { RelayerError } from "../../../../runtime/errors";
import { RpcClient, RpcError, redactUrl } from "../../../../runtime/chain/endpoints/rpc";
import { FaultyEndpoint } from "../../../support/endpoints/faultyEndpoint";
import { freePort } from "../../../../devnet/nodes/nodes";
import { startInProcessNode, type InProcessNode } from "../../../support/endpoints/inProcessNode";

describe("RpcClient", () => {
  let node: InProcessNode;
  let proxy: FaultyEndpoint;
  const { signal } = new AbortController();

  before(async () => {
    node = await startInProcessNode({ chainId: 31_504 });
    proxy = await FaultyEndpoint.before(node.url);
  });

  after(async () => {
    await proxy.stop();
    await node.stop();
  });

  beforeEach(() => proxy.set());

  const thrown = (url: string, timeoutMs = 60_000, abort = signal): Promise<unknown> =>
    new RpcClient(url, timeoutMs).request("eth_chainId", [], abort).catch((error: unknown) => error);

  it("returns the result of a call", async () => {
    expect(await new RpcClient(proxy.url, 60_000).request("eth_chainId", [], signal)).to.equal("0x7b10");
  });

  it("throws an RpcError with the code and message of the endpoint's JSON-RPC error", async () => {
    proxy.set({ kind: "error", method: "eth_chainId", code: -32005, message: "slow down" });
    const error = await thrown(proxy.url);
    expect(error).to.be.instanceOf(RpcError);
    expect(error).to.include({ code: -32005, message: "slow down", method: "eth_chainId" });
  });

  it("reports code 429 for HTTP status 429, regardless of the provider's JSON-RPC error code", async () => {
    proxy.set({ kind: "error", method: "eth_chainId", code: -32_000, message: "Monthly capacity", status: 429 });
    expect(await thrown(proxy.url)).to.include({ code: 429, message: "Monthly capacity" });
  });

  it("throws ENDPOINT_UNAVAILABLE if the endpoint hangs, responds with 500, returns garbage or is unreachable", async () => {
    const faults = [{ kind: "hang" }, { kind: "status", status: 500 }, { kind: "garbage" }] as const;
    for (const fault of faults) {
      proxy.set(fault);
      const error = await thrown(proxy.url, fault.kind === "hang" ? 200 : undefined);
      expect(error).to.be.instanceOf(RelayerError);
      expect(error).to.include({ code: "ENDPOINT_UNAVAILABLE", retriable: true });
    }
    expect(await thrown(`http://127.0.0.1:${await freePort()}`)).to.have.property("code", "ENDPOINT_UNAVAILABLE");
  });

  it("includes the endpoint's error text in the error, truncated and without the API key from the URL", async () => {
    const key = "d41d8cd98f00b204";
    const body = { plain: `Monthly capacity limit of ${key} exceeded`, text: `{"error":"key ${key} is exceeded"}` };
    for (const [status, said] of [401, 403, 429].flatMap((each) =>
      Object.values(body).map((text) => [each, text] as const),
    )) {
      proxy.set({ kind: "status", status, body: said + " x".repeat(500) });
      const error = (await thrown(`${proxy.url}/v3/${key}`)) as RelayerError;
      expect(error).to.include({ code: "ENDPOINT_UNAVAILABLE", retriable: true });
      expect(error.message).to.include(`${status}`).and.include("exceeded").and.not.include(key);
      expect(error.message.length).to.be.lessThan(300);
    }
    proxy.set({ kind: "status", status: 200, body: '{"jsonrpc":"2.0","id":null,"error":"rate limited"}' });
    expect(await thrown(proxy.url))
      .to.have.property("message")
      .that.includes("rate limited");
  });

  it("limits a response to 4 MB, but allows more for a receipt, which any account can inflate", async () => {
    const result = `0x${"0".repeat(5 * 1024 * 1024)}`;
    const methods = ["eth_chainId", "eth_getTransactionReceipt"];
    proxy.set(...methods.map((method) => ({ kind: "says", method, result }) as const));
    const client = new RpcClient(proxy.url, 10_000);
    const rejected = await client.request("eth_chainId", [], signal).catch((error: unknown) => error);
    expect(rejected).to.be.instanceOf(ResponseTooLargeError);
    expect(await client.request("eth_getTransactionReceipt", [], signal)).to.have.length(result.length);
  });

  it("throws ENDPOINT_UNAVAILABLE if the response ID does not match the request", async () => {
    proxy.set({ kind: "otherId" });
    expect(await thrown(proxy.url)).to.include({ code: "ENDPOINT_UNAVAILABLE", retriable: true });
  });

  it("throws the reason of an aborted signal", async () => {
    proxy.set({ kind: "hang" });
    const controller = new AbortController();
    const waiting = thrown(proxy.url, 60_000, controller.signal);
    const reason = new Error("enough");
    controller.abort(reason);
    expect(await waiting).to.equal(reason);
  });

  it("never shows the credentials of a URL", async () => {
    const secret = "http://user:passphrase@127.0.0.1:1/v3/apikey?token=hidden";
    expect(redactUrl(secret)).to.equal("http://127.0.0.1:1/…");
    const error = (await thrown(secret)) as RelayerError;
    for (const shown of [error.message, JSON.stringify(error.context)]) {
      expect(shown).not.to.match(/user|passphrase|apikey|hidden/);
    }
  });

  it("throws CONFIG_INVALID for a URL that is not HTTP", () => {
    for (const url of ["", "localhost:8545", "ws://127.0.0.1:8545"]) {
      expect(() => new RpcClient(url, 1))
        .to.throw(RelayerError)
        .with.property("code", "CONFIG_INVALID");
    }
  });
});
