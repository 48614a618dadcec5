import { expect } from "chai";
import type { DeploymentFile } from "../../../deploy/deploymentFile/deploymentFile";
import { checkableContracts } from "../../../protocol/releases/codeMismatch";
import { checkContracts, type ContractCheck } from "../../../runtime/chain/contractCheck";
import { EndpointQuorum } from "../../../runtime/chain/endpointQuorum";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";
import { codeOf, failure } from "../../support/expectError";
import { useCodeOf2 } from "../../support/otherReleases";
import { deployHome } from "../../support/scenes/deployment";

const { signal } = new AbortController();
const CHAIN_ID = 31_337n;

describe("checkContracts", () => {
  let deploymentFile: DeploymentFile;
  let endpoints: InProcessEndpoint[];
  let isDown: boolean;
  let codeRequests: number;

  beforeEach(async () => {
    ({ deploymentFile } = await deployHome());
    endpoints = [];
    isDown = false;
    codeRequests = 0;
  });
  afterEach(() => Promise.all(endpoints.map((endpoint) => endpoint.stop())));

  /** Starts an endpoint, which reports `code` for every contract if that is given. */
  async function serving(code?: string): Promise<string> {
    const endpoint = await startInProcessEndpoint((method, result) => {
      if (isDown) throw new Error("unavailable");
      if (method !== "eth_getCode") return result;
      codeRequests += 1;
      return code ?? result;
    });
    endpoints.push(endpoint);
    return endpoint.url;
  }

  function check(urls: readonly string[], quorum: number): Promise<ContractCheck> {
    const contracts = checkableContracts(deploymentFile).filter(({ name }) => name === "Gateway" || name === "Rollup");
    const chain = { name: "home", chainId: CHAIN_ID, endpoints: urls, quorum, requestTimeoutMs: 30_000 };
    return checkContracts(chain, contracts, signal);
  }

  const readerOf = (urls: readonly string[], { screen }: ContractCheck): EndpointQuorum =>
    new EndpointQuorum({ chainId: CHAIN_ID, endpoints: urls, quorum: urls.length, finality: "latest", screen });

  it("throws CONTRACTS_INCOMPATIBLE with the release if a quorum reports the code of 2.0.0", async () => {
    await useCodeOf2("Gateway", deploymentFile);
    const error = await failure(check([await serving("0x"), await serving(), await serving()], 2));
    expect(error.code).to.equal("CONTRACTS_INCOMPATIBLE");
    expect(error.context).to.include({ name: "Gateway", release: "2.0.0" });
    expect(error.message).to.contain("2.0.0");
  });

  it("confirms the contracts although one provider reports other code, even with a quorum of one", async () => {
    const urls = [await serving("0x00"), await serving(), await serving()];
    expect(await check(urls, 2)).to.deep.equal({ isConfirmed: true });
    expect(await check(urls.slice(0, 2), 1)).to.deep.equal({ isConfirmed: true });
  });

  it("neither confirms nor refuses if the providers disagree, or have not synced the contracts", async () => {
    expect((await check([await serving("0x00"), await serving()], 2)).isConfirmed).to.equal(false);
    expect((await check([await serving("0x")], 1)).isConfirmed).to.equal(false);
  });

  it("lets readers use an endpoint that was unreachable once it has shown the code, and asks for that only once", async () => {
    const urls = [await serving()];
    isDown = true;
    const outcome = await check(urls, 1);
    expect(outcome.isConfirmed).to.equal(false);
    isDown = false;
    const read = async (): Promise<bigint> => (await readerOf(urls, outcome).finalized(signal)).number;
    const numbers = [...(await Promise.all([read(), read(), read()])), await read()];
    for (const number of numbers) expect(number).to.be.greaterThan(0n);
    expect(codeRequests).to.equal(2);
  });

  it("continues after a rate limit, and reads no matching contract twice", async () => {
    const contracts = checkableContracts(deploymentFile);
    const limited = await startInProcessEndpoint((method, result) => {
      if (method !== "eth_getCode") return result;
      codeRequests += 1;
      if (codeRequests === 10) throw new Error("rate limit exceeded");
      return result;
    });
    endpoints.push(limited);
    const chain = { name: "home", chainId: CHAIN_ID, endpoints: [limited.url], quorum: 1, requestTimeoutMs: 30_000 };
    expect(await checkContracts(chain, contracts, signal)).to.deep.equal({ isConfirmed: true });
    expect(codeRequests).to.equal(contracts.length + 1);
  });

  it("lets no reader use an endpoint that was unreachable and then shows the code of 2.0.0", async () => {
    await useCodeOf2("Gateway", deploymentFile);
    const urls = [await serving()];
    isDown = true;
    const reader = readerOf(urls, await check(urls, 1));
    isDown = false;
    expect(await codeOf(reader.finalized(signal))).to.equal("CONTRACTS_INCOMPATIBLE");
    expect(
      (await failure(reader.call(`${deploymentFile.contracts.Gateway?.address}`, "0x", signal))).message,
    ).to.contain("2.0.0");
  });
});
