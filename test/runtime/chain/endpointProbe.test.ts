import { expect } from "chai";
import { id, toBeHex, toQuantity } from "ethers";
import { BSC_TESTNET_RULES, BscEndpoint } from "../../../devnet/bsc/endpoint";
import { freePort } from "../../../devnet/nodes/nodes";
import { probeEndpoints, requireEndpoints, type ProbeOptions } from "../../../runtime/chain/endpointProbe";
import { EndpointQuorum } from "../../../runtime/chain/endpointQuorum";
import { recentEpochBlock } from "../../../runtime/chain/finality/recentEpochBlock";
import { RelayerError } from "../../../runtime/errors";
import { systemClock } from "../../../runtime/systemClock";
import { FaultyEndpoint, type Fault } from "../../support/endpoints/faultyEndpoint";
import { startInProcessNode, type InProcessNode } from "../../support/endpoints/inProcessNode";
import { codeOf } from "../../support/expectError";
import { accountOf } from "../../support/localAccounts";

const CHAIN_ID = 97n;
const EMITTER = `0x${"ee".repeat(20)}`;
/** Emits one log without topics or data: LOG0(0, 0). */
const EMITTER_CODE = "0x5f5fa0";
const SILENT = `0x${"aa".repeat(20)}`;
const TIMEOUT_MS = 60_000;

const NO_LOGS: Fault = { kind: "error", method: "eth_getLogs", code: -32_005, message: "limit exceeded" };
const FORBIDDEN_LOGS: Fault = { kind: "status", method: "eth_getLogs", status: 403 };
const BY_TAG: Fault = { kind: "proofsByTagOnly" };

describe("endpoint probe", () => {
  const { signal } = new AbortController();
  let node: InProcessNode;
  let bsc: BscEndpoint;
  let proxies: FaultyEndpoint[] = [];

  before(async () => {
    node = await startInProcessNode({ chainId: Number(CHAIN_ID) });
    await node.rpc("hardhat_setCode", [EMITTER, EMITTER_CODE]);
    // As on BSC, every block has a log.
    for (let block = 0; block < 12; block++) {
      await node.rpc("eth_sendTransaction", [{ from: accountOf(0).address, to: EMITTER }]);
    }
    bsc = await BscEndpoint.before(node.client, { ...BSC_TESTNET_RULES, lateEvery: 1_000 });
  });

  afterEach(async () => {
    await Promise.all(proxies.map((proxy) => proxy.stop()));
    proxies = [];
  });

  after(async () => {
    await bsc.stop();
    await node.stop();
  });

  async function endpoint(...faults: readonly Fault[]): Promise<string> {
    const proxy = await FaultyEndpoint.before(bsc.url);
    proxy.set(...faults);
    proxies.push(proxy);
    return proxy.url;
  }

  const optionsOf = (...urls: readonly string[]): ProbeOptions => ({ urls, chainId: CHAIN_ID, timeoutMs: TIMEOUT_MS });

  /** Probes endpoints, and returns whether they suffice and the failed checks of each. */
  async function probe(options: ProbeOptions) {
    const { suffices, endpoints } = await probeEndpoints(options, signal);
    const failed = endpoints.map(({ checks }) =>
      checks.filter(({ ok }) => !ok).map(({ service, method }) => `${service} ${method}`),
    );
    return { suffices, failed };
  }

  async function problemsOf(options: ProbeOptions): Promise<readonly string[]> {
    const error: unknown = await requireEndpoints(options, "BSC_TESTNET_RPC", signal).catch(
      (thrown: unknown) => thrown,
    );
    expect(error).to.be.instanceOf(RelayerError).with.property("code", "CONFIG_INVALID");
    return (error as RelayerError).context.problems as readonly string[];
  }

  it("passes a complete endpoint of a young chain on which nothing is deployed", async () => {
    expect(await probe(optionsOf(bsc.url))).to.deep.equal({ suffices: true, failed: [[]] });
  });

  it("passes an endpoint that limits the range of log requests", async () => {
    const url = await endpoint({ kind: "logRangeLimit", blocks: 2 });
    expect(await probe(optionsOf(url))).to.deep.equal({ suffices: true, failed: [[]] });
  });

  const noHash: Fault = { kind: "error", method: "eth_getBlockByHash", code: -32_601, message: "no such method" };
  const LACKING: readonly (readonly [condition: string, fault: Fault, failed: string])[] = [
    ["serves proofs only by tag", BY_TAG, "proofs eth_getProof"],
    ["returns an invalid proof", { kind: "wrongProof" }, "proofs eth_getProof"],
    ["rejects log requests", NO_LOGS, "logs eth_getLogs"],
    ["answers log requests with an HTTP error", FORBIDDEN_LOGS, "logs eth_getLogs"],
    ["serves logs only by block hash", { kind: "logsByHashOnly" }, "logs eth_getLogs"],
    ["answers every log request with an empty list", { kind: "omitLogs" }, "logs eth_getLogs"],
    ["returns headers that the validators did not vote for", { kind: "forgedHeader" }, "blocks eth_getBlockByNumber"],
    ["does not serve blocks by hash", noHash, "blocks eth_getBlockByHash"],
  ];
  for (const [condition, fault, failed] of LACKING) {
    it(`fails and names the method if the only endpoint ${condition}`, async () => {
      expect(await probe(optionsOf(await endpoint(fault)))).to.deep.equal({ suffices: false, failed: [[failed]] });
    });
  }

  it("fails an endpoint with proofs only by tag on a chain without votes", async () => {
    const options = { ...optionsOf(await endpoint(BY_TAG)), hasVotes: false };
    expect(await probe(options)).to.deep.equal({ suffices: false, failed: [["proofs eth_getProof"]] });
  });

  it("repeats a check that a broken connection has interrupted", async () => {
    let proofs = 0;
    const url = await endpoint({
      kind: "scripted",
      script: (method, _params, truth) => (method === "eth_getProof" && proofs++ === 0 ? Promise.reject() : truth()),
    });
    expect(await probe(optionsOf(url))).to.deep.equal({ suffices: true, failed: [[]] });
  });

  it("warns but passes if an endpoint has recent logs and not those of the deployment", async () => {
    const url = await endpoint({
      kind: "scripted",
      script: async (method, [filter], truth) =>
        method === "eth_getLogs" && Number((filter as { readonly toBlock: string }).toBlock) < 6 ? [] : truth(),
    });
    const options = { ...optionsOf(url), logRange: 3, contract: { address: SILENT, topics: [], startBlock: 1n } };
    expect(await probe(options)).to.deep.equal({ suffices: true, failed: [["history eth_getLogs"]] });
    expect((await requireEndpoints(options, "--rpc", signal)).warnings).to.have.length(1);
  });

  for (const [how, noLogs] of [["a JSON-RPC error", NO_LOGS] as const, ["an HTTP error", FORBIDDEN_LOGS] as const]) {
    it(`passes two endpoints that a reader can combine, if one has proofs only by tag and the other rejects logs with ${how}`, async () => {
      const urls = [await endpoint(noLogs), await endpoint(BY_TAG)];
      const failed = [["logs eth_getLogs"], ["proofs eth_getProof"]];
      expect(await probe(optionsOf(...urls))).to.deep.equal({ suffices: true, failed });

      const { hash } = await recentEpochBlock(optionsOf(...urls), signal);
      const memory = { load: async () => undefined, save: async () => undefined };
      const votes = { trustedBlock: hash, memory, clock: systemClock };
      for (const endpoints of [urls, urls.toReversed()]) {
        const reader = new EndpointQuorum({ chainId: CHAIN_ID, endpoints, quorum: 2, votes, timeoutMs: TIMEOUT_MS });
        const final = await reader.finalized(signal);
        for (let from = 1n; from <= 4n; from++) {
          const block = await reader.block(final.number - from, signal);
          expect(await reader.codeAt(EMITTER, block, signal)).to.equal(EMITTER_CODE);
          const page = await reader.logs({ address: EMITTER, topics: [], from, to: final.number, attempt: 0 }, signal);
          expect(page.logs).to.have.length(Number(final.number - from) + 1);
        }
      }
    });
  }

  it("leaves out an unreachable endpoint and one that omits logs, with a warning for each", async () => {
    const others = [`http://127.0.0.1:${await freePort()}`, await endpoint({ kind: "omitLogs" })];
    const { urls, warnings } = await requireEndpoints(optionsOf(...others, bsc.url), "--rpc", signal);
    expect(urls).to.deep.equal([bsc.url]);
    expect(warnings).to.have.length(2);
  });

  it("throws if an endpoint serves another chain, even beside a complete one", async () => {
    const other = await endpoint({ kind: "wrongChainId", chainId: 56 });
    expect((await problemsOf(optionsOf(bsc.url, other))).join()).to.contain("chain 56");
  });

  it("throws an error that names the setting and the missing method, but not the API key", async () => {
    const key = id("an API key").slice(2);
    const url = await endpoint({ kind: "error", method: "eth_getProof", code: -32_000, message: `not with ${key}` });
    const problems = await problemsOf(optionsOf(`${url}/${key}`));
    expect(problems[0])
      .to.match(/^BSC_TESTNET_RPC: .*eth_getProof/)
      .and.not.contain("eth_getLogs");
    expect(problems.join()).to.not.contain(key);
    expect((await problemsOf(optionsOf(`wss://node.example/${key}`))).join()).to.not.contain(key);
  });

  describe("recentEpochBlock", () => {
    const at = (head: number, hash = toBeHex(1, 32)): Promise<string> =>
      endpoint(
        { kind: "says", method: "eth_blockNumber", result: toQuantity(head) },
        { kind: "says", method: "eth_getBlockByNumber", result: { hash } },
      );

    it("returns the newest epoch block whose validators already vote, or else the genesis block", async () => {
      for (const [head, number] of [[5, 0] as const, [1_199, 0] as const, [1_200, 1_000] as const]) {
        expect(await recentEpochBlock(optionsOf(await at(head)), signal)).to.include({ number });
      }
    });

    it("throws ENDPOINT_DISAGREEMENT if the endpoints report different hashes", async () => {
      const options = optionsOf(await at(1_200), await at(1_200, toBeHex(2, 32)));
      expect(await codeOf(recentEpochBlock(options, signal))).to.equal("ENDPOINT_DISAGREEMENT");
    });
  });
});
