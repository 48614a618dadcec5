import { expect } from "chai";
import { AbiCoder, ZeroHash, id, parseEther } from "ethers";
import { cpSync, mkdirSync, readFileSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseDocument } from "yaml";
import { BscEndpoint } from "../../../devnet/bsc/endpoint";
import { nodeRpc } from "../../../devnet/nodes/nodes";
import { GATEWAY } from "../../../protocol/abi/gateway";
import type { RelayerInitOptions } from "../../../relayer/app/init/initOptions";
import { initRelayer } from "../../../relayer/app/init/initRelayer";
import { loadConfig } from "../../../relayer/app/loadConfig";
import { addressOf, writeKeystore } from "../../../runtime/config/keystore";
import { RelayerError } from "../../../runtime/errors";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { startInProcessNode } from "../../support/endpoints/inProcessNode";
import { listenForRpc, type Listening } from "../../support/endpoints/loopback";
import { exposedFiles, gitProject } from "../../support/gitProject";
import { temporaryFolder } from "../../support/temporaryFolder";
import { trialPaths } from "../../../deploy/trial/trialNetwork";
import { removeAddress } from "../../support/savedSecrets";

const HOME_GATEWAY = `0x${"a1".repeat(20)}`;
const REMOTE_GATEWAY = `0x${"b2".repeat(20)}`;
const OTHER = `0x${"cc".repeat(20)}`;
const HOME = { Gateway: HOME_GATEWAY, ValidatorRegistry: OTHER, Rollup: OTHER };
const LOCAL = 31_340;
const LIVE = 5_611;
const LANE = "(address,uint64,bytes32,uint64,bytes32,uint64,bytes32,uint64,uint64,uint64,bool,uint64)";

/** Options to replace. Undefined leaves an option out. */
type Change = { readonly [Key in keyof RelayerInitOptions]?: RelayerInitOptions[Key] | undefined };

describe("relayer init --role deliverer", () => {
  const servers: Pick<Listening, "stop">[] = [];
  const nodes = new Map<number, string>();
  let folder: string;
  let config: string;

  before(async () => {
    for (const chainId of [97, LOCAL, LIVE]) {
      const node = await startInProcessNode({ chainId, baseFee: 0 });
      for (const gateway of [HOME_GATEWAY, REMOTE_GATEWAY]) await node.rpc("hardhat_setCode", [gateway, "0x00"]);
      for (let block = 0; block < 8; block++) await node.rpc("evm_mine");
      const endpoint = chainId === 97 ? await BscEndpoint.before(node.client) : undefined;
      servers.push(node, ...(endpoint === undefined ? [] : [endpoint]));
      nodes.set(chainId, (endpoint ?? node).url);
    }
  });
  after(async () => {
    for (const server of servers.reverse()) await server.stop();
  });
  beforeEach(() => {
    folder = temporaryFolder("deliverer-");
    config = join(folder, "relayer.yaml");
  });

  /**
   * Returns the URL of an endpoint of a chain whose gateway has the given lanes.
   * @param lanes The remote gateway of each lane, by chain ID.
   * @param lacks An RPC method that the endpoint rejects.
   */
  async function rpc(chainId: number, lanes: Readonly<Record<number, string>>, lacks?: string): Promise<string> {
    const coder = AbiCoder.defaultAbiCoder();
    const server = await listenForRpc(async ({ method, params }) => {
      if (method === lacks) throw new Error("the method is disabled");
      if (method !== "eth_call") return nodeRpc(nodes.get(chainId) as string, method, params);
      const { data } = params[0] as { readonly data: string };
      if (data === GATEWAY.encodeFunctionData("laneChainIds")) return coder.encode(["uint64[]"], [Object.keys(lanes)]);
      const gateway = lanes[Number(`0x${data.slice(10)}`)];
      return coder.encode([LANE], [[gateway, 0, ZeroHash, 0, ZeroHash, 0, ZeroHash, 4, 1, 1, false, 0]]);
    });
    servers.push(server);
    return server.url;
  }

  const homeRpc = (): Promise<string> => rpc(97, { [LOCAL]: REMOTE_GATEWAY, [LIVE]: REMOTE_GATEWAY });
  const remoteRpc = (chainId: number, lacks?: string): Promise<string> => rpc(chainId, { 97: HOME_GATEWAY }, lacks);
  const remoteFile = (chainId: number): string => writeDeploymentFile(chainId, { Gateway: REMOTE_GATEWAY });

  async function init(change: Change = {}): Promise<string> {
    const options = {
      role: "deliverer",
      network: "bscTestnet",
      deployment: writeDeploymentFile(97, HOME),
      rpc: [await homeRpc()],
      remote: remoteFile(LOCAL),
      remoteRpc: [await remoteRpc(LOCAL)],
      port: 7_400,
      config,
      ...change,
    } as RelayerInitOptions;
    return (await initRelayer(options, new AbortController().signal)).join("\n");
  }

  /** Expects a refusal that writes nothing, and returns its problems. */
  async function problems(change: Change): Promise<readonly string[]> {
    const error: unknown = await init(change).catch((thrown: unknown) => thrown);
    expect(error).to.be.instanceOf(RelayerError).with.property("code", "CONFIG_INVALID");
    expect(readdirSync(folder)).to.deep.equal([]);
    return (error as RelayerError).context.problems as readonly string[];
  }

  /** Returns the options that a refusal names. */
  async function rejected(change: Change): Promise<readonly string[]> {
    return (await problems(change)).flatMap((problem) => /^--[a-z-]+(?=:)/.exec(problem) ?? []);
  }

  /** Creates the sender's keystore in advance, because full-strength encryption takes a second. */
  function existingSender(): Promise<string> {
    mkdirSync(join(folder, "keys"));
    return writeKeystore(join(folder, "keys/sender.json"), id("sender"), "secret", { light: true });
  }

  const fundingList = (name: string): unknown => JSON.parse(readFileSync(join(folder, "keys", name), "utf8"));

  it("creates a configuration in which the challenger role can be enabled without another setting", async () => {
    await existingSender();
    await init();
    const document = parseDocument(readFileSync(config, "utf8"));
    document.setIn(["roles", "challenger"], true);
    writeFileSync(config, document.toString());
    const { roles, rollup } = loadConfig(config, {});
    expect(roles).to.include({ deliverer: true, challenger: true });
    expect(rollup).not.to.equal(undefined);
  });

  it("leaves no key, password or RPC URL for Git to commit", async () => {
    gitProject(folder);
    await init();
    expect(exposedFiles(folder).filter((file) => /^keys\/|\.yaml$/.test(file))).to.deep.equal([]);
  });

  it("creates one key and a configuration that only delivers between both chains", async () => {
    const said = await init();
    const { roles, send, chains, lanes, signer, sender, peers, api } = loadConfig(config, {});
    expect(Object.entries(roles).filter(([, isOn]) => isOn)).to.deep.equal([["deliverer", true]]);
    expect([send, peers.fromRegistry, signer, api.publicUrl]).to.deep.equal([true, true, undefined, undefined]);
    expect(lanes.map(({ targetGateway }) => targetGateway)).to.deep.equal([REMOTE_GATEWAY, HOME_GATEWAY]);
    expect(chains[0]?.votes?.trustedBlock).not.to.equal(ZeroHash);
    expect(said).to.contain(chains[0]?.votes?.trustedBlock).and.contain("! bsc: there is only one RPC provider");
    const keyFiles = readdirSync(join(folder, "keys")).filter((name) => !name.endsWith("-funds.json"));
    expect(keyFiles).to.have.members([".gitignore", "sender.json", "sender.network", "sender.password"]);

    const address = await addressOf(sender!);
    expect(fundingList("relayer-funds.json")).to.deep.equal({ [address]: `${parseEther("0.005")}` });
    expect(fundingList("relayer-remote-funds.json")).to.deep.equal({ [address]: `${parseEther("0.05")}` });
    expect(said).to.contain(`0.005 to the sender ${address}`).and.contain(`0.05 to the sender ${address}`);
    expect(said.match(/npx hardhat payouts --withdraw/g)).to.have.length(1);
  });

  it("accepts the operator's own node for a live remote chain, and prints a withdrawal for each chain", async () => {
    await existingSender();
    const url = `${await remoteRpc(LIVE)}/?key=1&plan=free`;
    const said = await init({ remote: remoteFile(LIVE), remoteRpc: [url] });
    expect(loadConfig(config, {}).chains[1]?.endpoints).to.deep.equal([{ url, operator: "localhost", own: true }]);
    const [onHome, onRemote] = said.match(/.*npx hardhat payouts --withdraw.*/g) ?? [];
    expect(onHome).to.contain("--network bscTestnet");
    expect(onRemote)
      .to.contain(`CUSTOM_RPC='<your RPC URL at ${new URL(url).host}>' CUSTOM_CHAIN_ID=${LIVE} KEYSTORE=`)
      .and.contain("--network custom");
    expect(said).not.to.contain("key=1");
  });

  it("leaves out an endpoint that serves no blocks, and says so", async () => {
    await existingSender();
    const working = await remoteRpc(LOCAL);
    const said = await init({ remoteRpc: [await remoteRpc(LOCAL, "eth_getBlockByNumber"), working] });
    expect(loadConfig(config, {}).chains[1]?.endpoints.map(({ url }) => url)).to.deep.equal([working]);
    expect(said)
      .to.contain(`CUSTOM_RPC=${working} `)
      .and.match(/^! remote: .*eth_getBlockByNumber/m);
  });

  it("keeps its key for the next trial, but not for another deployment of a lasting network", async () => {
    const sender = await existingSender();
    const redeployed = writeDeploymentFile(97, { ...HOME, Gateway: REMOTE_GATEWAY });
    const lanes = { remoteRpc: [await rpc(LOCAL, { 97: REMOTE_GATEWAY })], deployment: redeployed };
    await init({ network: "trial" });
    rmSync(config);
    expect(await init({ network: "trial", ...lanes })).to.contain(sender);
    rmSync(config);
    await init();
    rmSync(config);
    expect(await init(lanes).catch(String)).to.contain("--config:");
  });

  it("finds a trial's deployment file in the folder that TRIAL_ROOT names", async () => {
    const variables = { TRIAL_ROOT: temporaryFolder("trial-") };
    const { deployment } = trialPaths(variables);
    cpSync(writeDeploymentFile(97, HOME), deployment);
    const original = process.env;
    process.env = { ...original, ...variables };
    await init({ network: "trial", deployment: undefined }).finally(() => {
      process.env = original;
    });
    expect(loadConfig(config, {}).chains[0]?.gateway).to.equal(HOME_GATEWAY);
  });

  it("adopts a keystore that does not state its address", async () => {
    const sender = await existingSender();
    removeAddress(join(folder, "keys/sender.json"));
    writeFileSync(join(folder, "keys/sender.password"), "secret");
    expect(await init()).to.contain(sender);
  });

  it("names every option that the role lacks or does not use", async () => {
    const asValidator = { publicUrl: "https://relayer.one.net", remote: undefined, remoteRpc: undefined };
    const all = ["--public-url", "--remote", "--remote-rpc"];
    expect(await rejected(asValidator)).to.deep.equal(all);
    expect(await rejected({ role: undefined })).to.deep.equal(all);
  });

  it("rejects a missing home deployment instead of enrolling a key in the network's settings", async () => {
    const clone = temporaryFolder("clone-");
    const values = join(clone, "deploy/networks/bscTestnet.yaml");
    mkdirSync(dirname(values), { recursive: true });
    writeFileSync(values, "GENESIS_OPERATORS: []\n");
    const repository = process.cwd();
    process.chdir(clone);
    const options = await rejected({ deployment: undefined }).finally(() => process.chdir(repository));
    expect(options).to.deep.equal(["--deployment"]);
    expect(readFileSync(values, "utf8")).to.equal("GENESIS_OPERATORS: []\n");
  });

  it("rejects a --remote file that is missing, describes a home chain or lists a gateway without code", async () => {
    const files = [
      join(folder, "missing.json"),
      remoteFile(97),
      writeDeploymentFile(LOCAL, HOME),
      writeDeploymentFile(LOCAL, { Gateway: OTHER }),
    ];
    for (const remote of files) expect(await rejected({ remote }), remote).to.deep.equal(["--remote"]);
  });

  it("rejects remote RPC URLs that are malformed, repeated, for another chain, or without proofs or logs", async () => {
    const url = await remoteRpc(LOCAL);
    const lists = [
      ["127.0.0.1:8545"],
      [url, url],
      [await remoteRpc(LIVE)],
      [await remoteRpc(LOCAL, "eth_getProof")],
      [await remoteRpc(LOCAL, "eth_getLogs")],
    ];
    for (const list of lists) expect(await rejected({ remoteRpc: list }), list.join()).to.deep.equal(["--remote-rpc"]);
  });

  it("rejects a single RPC provider for a live remote chain", async () => {
    const urls = ["https://rpc.one.invalid/a", "https://rpc.one.invalid/b"];
    const [problem] = await problems({ remote: remoteFile(LIVE), remoteRpc: urls });
    expect(problem).to.match(/^--remote-rpc: .* two RPC providers/);
  });

  it("rejects two gateways unless each has a lane to the other", async () => {
    const changes = [
      { rpc: [await rpc(97, {})] },
      { rpc: [await rpc(97, { [LOCAL]: OTHER })] },
      { remoteRpc: [await rpc(LOCAL, {})] },
      { remoteRpc: [await rpc(LOCAL, { 97: OTHER })] },
    ];
    for (const change of changes) expect((await problems(change))[0]).to.match(/^--remote: .* lane /);
  });
});
