import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { impersonateAccount, loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { Interface } from "ethers";
import { loadSolc } from "../../../tools/compiler/solc";
import { buildCompilations, isCodeOf, type Compilation } from "../../../deploy/build/compilation";
import type { ContractName } from "../../../deploy/contracts";
import type { Deployment } from "../../../deploy/deployment";
import { DeploymentError } from "../../../deploy/deploymentError";
import { logHistoryOf } from "../../../deploy/logHistory";
import { tokenCreations, tokenCreationsIn, tokenSubject } from "../../../deploy/publish/createdTokens";
import { Explorer } from "../../../deploy/publish/explorer";
import {
  publishSources,
  subjectsOf,
  type PublishedSource,
  type SourceSubject,
} from "../../../deploy/publish/publishSources";
import type { ContractDeployment } from "../../../deploy/deploymentFile/deploymentFile";
import { actors, paramsOf } from "../../support/contracts/qsc";
import { deployBusiness, deployHome, testArtifacts } from "../../support/scenes/deployment";
import {
  responseOf,
  startExplorerStub,
  type ExplorerBehaviour,
  type ExplorerStub,
} from "../../support/endpoints/explorerStub";
import { rejection } from "../../support/expectError";
import { scaled } from "../../support/operationCount";

const CHAIN = 97n;
const KEY = "a key";
/** The contracts of a short run. They include one without constructor arguments and two that share their source. */
const SAMPLE_CONTRACTS: readonly ContractName[] = ["Gateway", "Rollup", "TicTacToe", "EcosystemVault", "AirdropVault"];
const compilations = buildCompilations(hre.config.paths.artifacts);

interface SolcOutput {
  readonly contracts: Record<string, Record<string, { evm: { deployedBytecode: { object: string } } }>>;
}

describe("publishSources: source verification on a block explorer", () => {
  let stub: ExplorerStub;
  afterEach(() => stub.stop());

  async function start(override?: ExplorerBehaviour["override"]): Promise<void> {
    stub = await startExplorerStub({
      apiKey: KEY,
      chainId: `${CHAIN}`,
      ...(override === undefined ? {} : { override }),
    });
  }

  function publish(
    { deploymentFile }: Deployment,
    choice: { readonly apiKey?: string; readonly chainId?: bigint; readonly only?: readonly ContractName[] } = {},
  ): Promise<readonly PublishedSource[]> {
    const kept = Object.entries(deploymentFile.contracts).filter(
      ([name]) => choice.only?.includes(name as ContractName) ?? true,
    );
    return hand(subjectsOf({ ...deploymentFile, contracts: Object.fromEntries(kept) }), choice);
  }

  function hand(
    subjects: readonly SourceSubject[],
    { apiKey = KEY, chainId = CHAIN }: { readonly apiKey?: string; readonly chainId?: bigint } = {},
  ): Promise<readonly PublishedSource[]> {
    return publishSources({
      provider: ethers.provider,
      subjects,
      compilations,
      explorer: new Explorer({ apiKey, chainId, url: stub.url, pauseMs: 0, attempts: 3 }),
      rounds: 3,
      pollMs: 1,
    });
  }

  it("submits each contract once with its name, compiler version, compiler input, constructor arguments and chain ID", async () => {
    const deployment = await loadFixture(deployHome);
    await start();
    const all = Object.entries(deployment.deploymentFile.contracts) as [ContractName, ContractDeployment][];
    const contracts = all.filter(([name]) => scaled(SAMPLE_CONTRACTS.includes(name), true));
    const published = await publish(deployment, { only: contracts.map(([name]) => name) });
    expect(published.filter(({ outcome }) => outcome !== "verified")).to.deep.equal([]);
    expect(published).to.have.lengthOf(contracts.length);
    for (const [name, { address, args }] of contracts) {
      const sent = stub.sources.get(address) ?? {};
      const { qualifiedName, input } = await compilations(name);
      const { abi, bytecode } = await testArtifacts(name);
      const { data = "" } = args.length === 0 ? {} : await creationOf(deployment, name);
      expect(sent.chainid, name).to.equal("97");
      expect(sent.contractname, name).to.equal(qualifiedName);
      expect(sent.codeformat, name).to.equal("solidity-standard-json-input");
      expect(sent.compilerversion, name).to.equal(`v${loadSolc().version().replace(".Emscripten.clang", "")}`);
      expect(sent.constructorArguements, name).to.equal(sent.constructorArguments);
      // Behind the proxy's salt and the creation code, as the chain has it.
      if (args.length > 0) expect(data.slice(2 + 64 + bytecode.length - 2), name).to.equal(sent.constructorArguments);
      else expect(new Interface(abi).deploy.inputs, name).to.have.lengthOf(0);
      expect(sent.sourceCode, name).to.equal(JSON.stringify(input));
    }
    const handedIn = stub.calls.filter(({ action }) => action === "verifysourcecode");
    expect(handedIn).to.have.lengthOf(contracts.length);
  });

  it("submits sources that compile to the deployed bytecode, for contracts with and without a metadata hash", async () => {
    const deployment = await loadFixture(deployHome);
    await start();
    const names: readonly ContractName[] = ["ContributorsVesting", "TicTacToe"];
    await publish(deployment, { only: names });
    for (const name of names) {
      const address = deployment.deploymentFile.contracts[name]?.address ?? "";
      const sent = stub.sources.get(address) ?? {};
      const [path, contract] = (sent.contractname ?? ":").split(":") as [string, string];
      const output = JSON.parse(loadSolc().compile(sent.sourceCode ?? "")) as SolcOutput;
      const object = output.contracts[path]?.[contract]?.evm.deployedBytecode.object;
      const compiled: Compilation = { ...(await compilations(name)), deployedBytecode: `0x${object}` };
      expect(isCodeOf(await ethers.provider.getCode(address), compiled), name).to.equal(true);
    }
  });

  it("does not resubmit contracts that are already verified", async () => {
    const deployment = await loadFixture(deployBusiness);
    await start();
    await publish(deployment);
    const before = stub.calls.length;
    const again = await publish(deployment);
    expect(new Set(again.map(({ outcome }) => outcome))).to.deep.equal(new Set(["already verified"]));
    expect(stub.calls.slice(before).map(({ action }) => action)).to.deep.equal(again.map(() => "getsourcecode"));
  });

  it("reports a contract as already verified if someone else verifies it during the run", async () => {
    const deployment = await loadFixture(deployBusiness);
    const { address } = deployment.deploymentFile.contracts.Gateway as ContractDeployment;
    await start((call) => {
      if (call.contractaddress === address) return responseOf("Contract source code already verified", "0");
      return call.guid?.startsWith("receipt-") === true ? responseOf("Already Verified", "0") : undefined;
    });
    const published = await publish(deployment);
    expect(published.map(({ outcome }) => outcome)).to.deep.equal(published.map(() => "already verified"));
  });

  it("retries if the explorer rate-limits the request or has not indexed the contract yet", async () => {
    const deployment = await loadFixture(deployBusiness);
    await start((call, count) => {
      if (call.action === "getsourcecode" && count < 3) {
        return responseOf("Max calls per sec rate limit reached (3/sec)", "0");
      }
      if (call.action !== "verifysourcecode" || count > 1) return undefined;
      return responseOf(`Unable to locate ContractCode at ${call.contractaddress}`, "0");
    });
    const published = await publish(deployment);
    expect(published.map(({ outcome }) => outcome)).to.deep.equal(published.map(() => "verified"));
  });

  it("reports failed and still pending contracts with their reasons, and verifies the others", async () => {
    const deployment = await loadFixture(deployBusiness);
    const { AccessManager, Gateway } = deployment.deploymentFile.contracts;
    await start(({ guid }) => {
      if (guid === `receipt-${Gateway?.address}`) return responseOf("Fail - Unable to verify", "0");
      return guid === `receipt-${AccessManager?.address}` ? responseOf("Pending in queue", "0") : undefined;
    });
    const published = await publish(deployment);
    expect(published.map(({ name, outcome, reason }) => [name, outcome, reason])).to.deep.equal([
      ["AccessManager", "failed", "still pending: run this again later"],
      ["Gateway", "failed", "Fail - Unable to verify"],
      ["QSCFactory", "verified", undefined],
      ["Distributions", "verified", undefined],
      ["Echo", "verified", undefined],
    ]);
    // Bounded: three rounds.
    expect(stub.calls.filter(({ guid }) => guid === `receipt-${AccessManager?.address}`)).to.have.lengthOf(3);
  });

  it("does not submit a contract whose deployed bytecode differs from the local build", async () => {
    const deployment = await loadFixture(deployBusiness);
    const { contracts } = deployment.deploymentFile;
    const gateway = contracts.Gateway;
    const factory = contracts.QSCFactory;
    if (gateway === undefined || factory === undefined) throw new Error("not deployed");
    await start();
    const swapped = { ...contracts, Gateway: { ...gateway, address: factory.address, commit: "abc" } };
    const published = await publish({
      ...deployment,
      deploymentFile: { ...deployment.deploymentFile, contracts: swapped },
    });
    expect(published.map(({ outcome }) => outcome)).to.deep.equal([
      "verified",
      "failed",
      "verified",
      "verified",
      "verified",
    ]);
    expect(published[1]?.reason).to.contain("commit abc");
    expect(stub.calls.filter(({ contractname }) => contractname?.endsWith(":Gateway"))).to.deep.equal([]);
  });

  it("submits tokens created by QSCFactory with their constructor arguments, even if a contract called the factory", async () => {
    const { qscFactory, deploymentFile, gateway } = await loadFixture(withTokens);
    await start();
    const { created, missing } = await tokenCreations(
      qscFactory,
      deploymentFile,
      ethers.provider,
      logHistoryOf(ethers.provider),
    );
    expect(missing).to.equal(0);
    const symbols = ["TOKENA", "TOKENB"];
    expect(created.map(({ symbol }) => symbol)).to.deep.equal(symbols);
    const subjects = await Promise.all(created.map((each) => tokenSubject(qscFactory, ethers.provider, each)));
    const published = await hand(subjects);
    expect(published.map(({ name, outcome }) => [name, outcome])).to.deep.equal([
      ["QSC TOKENA", "verified"],
      ["QSC TOKENB", "verified"],
    ]);
    const of = await actors();
    const { abi } = await testArtifacts("QSC");
    for (const [index, symbol] of symbols.entries()) {
      const sent = stub.sources.get(await qscFactory.tokenOf(symbol)) ?? {};
      const expected = new Interface(abi).encodeDeploy([paramsOf(of, { symbol }), await gateway.getAddress()]);
      expect(sent.contractname, symbol).to.equal("contracts/qsc/QSC.sol:QSC");
      expect(`0x${sent.constructorArguments}`, symbol).to.equal(expected);
      const { transaction = "" } = created[index] ?? {};
      expect(await tokenCreationsIn(qscFactory, ethers.provider, transaction)).to.deep.equal([created[index]]);
    }
  });

  it("fails a token whose constructor arguments are not in its creation transaction, and reports the transaction hash", async () => {
    const { qscFactory, deploymentFile } = await loadFixture(withTokens);
    await start();
    const [first] = (await tokenCreations(qscFactory, deploymentFile, ethers.provider, logHistoryOf(ethers.provider)))
      .created;
    if (first === undefined) throw new Error("no token");
    const [published] = await hand([await tokenSubject(qscFactory, ethers.provider, { ...first, symbol: "OTHER" })]);
    expect(published?.outcome).to.equal("failed");
    expect(published?.reason).to.contain(first.transaction);
    expect(stub.sources.size).to.equal(0);
  });

  it("throws an error that names ETHERSCAN_API_URL if the explorer is unreachable", async () => {
    const deployment = await loadFixture(deployBusiness);
    await start();
    await stub.stop();
    const error = await publish(deployment).catch((reason: unknown) => reason);
    expect(error).to.be.instanceOf(DeploymentError).and.have.property("key", "ETHERSCAN_API_URL");
  });

  it("stops at once if the explorer rejects the API key, and fails every contract if the chain ID is wrong", async () => {
    const deployment = await loadFixture(deployBusiness);
    await start();
    const error = await rejection(publish(deployment, { apiKey: "another" }));
    expect(error.key).to.equal("ETHERSCAN_API_KEY");
    expect(stub.calls).to.have.lengthOf(1);
    const published = await publish(deployment, { chainId: 1n });
    expect(published.map(({ outcome }) => outcome)).to.deep.equal(published.map(() => "failed"));
  });
});

/** A business chain with two tokens: created by an account, and by a contract that was told to. */
async function withTokens(): Promise<Deployment> {
  const deployment = await deployBusiness();
  const of = await actors();
  const { qscFactory, parameters } = deployment;
  await impersonateAccount(parameters.multisig);
  await setBalance(parameters.multisig, 10n ** 20n);
  const multisig = await ethers.getSigner(parameters.multisig);
  const until = (await time.latest()) + 86_400;
  const teller = await ethers.deployContract("OperatorMock");
  for (const issuer of [of.admin, teller]) {
    await qscFactory.connect(multisig).certify(issuer, until, ethers.ZeroHash);
  }
  const { bytecode } = await testArtifacts("QSC");
  const factory = await qscFactory.getAddress();
  const encoded = (symbol: string): string =>
    qscFactory.interface.encodeFunctionData("createQSC", [paramsOf(of, { symbol }), bytecode]);
  await of.admin.sendTransaction({ to: factory, data: encoded("TOKENA") });
  await teller.execute(factory, encoded("TOKENB"));
  return deployment;
}

async function creationOf({ deploymentFile }: Deployment, name: ContractName): Promise<{ readonly data?: string }> {
  return (await ethers.provider.getTransaction(deploymentFile.contracts[name]?.transaction ?? "")) ?? {};
}
