import { expect } from "chai";
import { ChainAccess } from "../../../../relayer/app/chainAccess";
import { endpointFindings, type ChainUser } from "../../../../relayer/app/doctor/endpointFindings";
import { checkChain } from "../../../../relayer/app/init/checkChain";
import type { ChainConfig } from "../../../../relayer/config/config";
import { LogHistory } from "../../../../runtime/chain/logs/logHistory";
import { endpointCaution } from "../../../../tasks/deployment/endpointCaution";
import { writeDeploymentFile } from "../../../support/deploymentFile";
import { FaultyEndpoint, type Fault } from "../../../support/endpoints/faultyEndpoint";
import { mineBlocks } from "../../../support/endpoints/hardhatNode";
import { startInProcessNode, type InProcessNode } from "../../../support/endpoints/inProcessNode";
import { codeOf } from "../../../support/expectError";
import { accountOf } from "../../../support/localAccounts";
import { twoChains } from "../twoChains";

const CHAIN_ID = 31_337;
const GATEWAY = `0x${"ee".repeat(20)}`;
/** Emits one log without topics or data: LOG0(0, 0). */
const GATEWAY_CODE = "0x5f5fa0";
const NO_LOGS: Fault = { kind: "status", method: "eth_getLogs", status: 403 };
const BY_TAG: Fault = { kind: "proofsByTagOnly" };

describe("endpoint checks of doctor, init and deploy", () => {
  const { signal } = new AbortController();
  let node: InProcessNode;
  let proxies: FaultyEndpoint[] = [];

  before(async () => {
    node = await startInProcessNode({ chainId: CHAIN_ID });
    await node.rpc("hardhat_setCode", [GATEWAY, GATEWAY_CODE]);
    await node.rpc("eth_sendTransaction", [{ from: accountOf(0).address, to: GATEWAY }]);
    await mineBlocks(node, 10);
  });

  afterEach(async () => {
    await Promise.all(proxies.map((proxy) => proxy.stop()));
    proxies = [];
  });

  after(() => node.stop());

  async function endpoint(...faults: readonly Fault[]): Promise<string> {
    const proxy = await FaultyEndpoint.before(node.url);
    proxy.set(...faults);
    proxies.push(proxy);
    return proxy.url;
  }

  const entryOf = (rpcUrls: readonly string[]) => ({
    name: "chain-1",
    deployment: writeDeploymentFile(CHAIN_ID, { Gateway: GATEWAY }),
    rpcUrls,
    requestTimeoutMs: 60_000,
  });

  const chainOf = (...urls: readonly string[]): ChainConfig =>
    twoChains((number) => (number === 1 ? entryOf(urls) : {})).chains[0] as ChainConfig;

  /** Returns the checks that did not simply pass. */
  async function doctor(user: ChainUser, ...urls: readonly string[]): Promise<readonly string[]> {
    const { findings } = await endpointFindings(chainOf(...urls), user, signal);
    return findings
      .filter(({ ok, isWarning }) => !ok || isWarning === true)
      .map(({ ok, check }) => `${ok ? "warning" : "failure"}: ${check}`);
  }

  const init = (user: ChainUser, ...urls: readonly string[]) =>
    checkChain({ urls, entryOf, folder: "/", rpcOption: "--rpc", fileOption: "--deployment", user }, signal);

  it("fails in doctor and init if the only endpoint serves proofs only by tag", async () => {
    const url = await endpoint(BY_TAG);
    expect(await doctor("relayer", url)).to.deep.equal(["failure: serves storage proofs"]);
    expect(await codeOf(init("relayer", url))).to.equal("CONFIG_INVALID");
  });

  it("only warns a relayer if one endpoint serves the proofs and another the logs", async () => {
    const urls = [await endpoint(BY_TAG), await endpoint(NO_LOGS)];
    expect(await doctor("relayer", ...urls)).to.deep.equal(["warning: serves storage proofs", "warning: serves logs"]);
    expect((await init("relayer", ...urls)).warnings).to.have.length(2);
  });

  it("fails for a site unless a quorum of providers serves logs", async () => {
    const urls = [await endpoint(BY_TAG), await endpoint(NO_LOGS)];
    expect(await doctor("site", ...urls)).to.deep.equal(["warning: serves storage proofs", "failure: serves logs"]);
    expect(await codeOf(init("site", ...urls))).to.equal("CONFIG_INVALID");
    expect((await init("site", ...urls, node.url)).chain.endpoints).to.have.length(3);
  });

  it("does not require logs from the endpoint for a site's visitors", async () => {
    expect(await doctor("visitors", await endpoint(NO_LOGS))).to.deep.equal([]);
  });

  it("fails in doctor if an endpoint of an idle chain omits logs, even beside a complete one", async () => {
    const url = await endpoint({ kind: "omitLogs" });
    expect(await doctor("relayer", node.url, url)).to.deep.equal(["failure: serves logs"]);
  });

  it("lets health checks adapt to one endpoint's log limit if a later endpoint rejects logs with an HTTP error", async () => {
    const urls = [await endpoint({ kind: "logRangeLimit", blocks: 2 }), await endpoint(NO_LOGS)];
    const access = new ChainAccess(chainOf(...urls));
    const history = new LogHistory((method, params) => access.request(method, params, signal), { pauseMs: 0 });
    const { logs } = await history.search({ address: GATEWAY, topics: [] }, { from: 0n });
    expect(logs).to.have.length(1);
  });

  it("cautions a deployer about each method that the endpoint lacks, and about nothing else", async () => {
    const caution = (url: string) => endpointCaution(url, BigInt(CHAIN_ID), signal);
    expect(await caution(node.url)).to.equal(undefined);
    expect(await caution(await endpoint(BY_TAG)))
      .to.contain("eth_getProof")
      .and.not.contain("verify:state");
    expect(await caution(await endpoint(NO_LOGS)))
      .to.contain("eth_getLogs")
      .and.contain("verify:state");
  });
});
